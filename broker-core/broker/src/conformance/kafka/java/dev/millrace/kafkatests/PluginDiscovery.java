package dev.millrace.kafkatests;

import static net.bytebuddy.matcher.ElementMatchers.named;

import net.bytebuddy.ByteBuddy;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.dynamic.loading.ClassReloadingStrategy;
import org.apache.kafka.connect.runtime.WorkerConfig;
import org.apache.kafka.connect.runtime.isolation.PluginDiscoveryMode;

/** Makes Kafka's Connect workers find plugins by their manifests. Each worker of each test would scan the whole class path. */
final class PluginDiscovery {

    private PluginDiscovery() {}

    /** Needs the agent that {@link ServerTakeover} installs. */
    static void useManifests() {
        new ByteBuddy()
                .redefine(WorkerConfig.class)
                .visit(Advice.to(PluginDiscovery.class).on(named("pluginDiscovery")))
                .make()
                .load(WorkerConfig.class.getClassLoader(), ClassReloadingStrategy.fromInstalledAgent());
    }

    @Advice.OnMethodExit
    static void replace(@Advice.Return(readOnly = false) PluginDiscoveryMode mode) {
        mode = PluginDiscoveryMode.SERVICE_LOAD;
    }
}

package dev.millrace.kafkatests;

import static net.bytebuddy.matcher.ElementMatchers.named;

import net.bytebuddy.asm.Advice;
import org.apache.kafka.connect.runtime.WorkerConfig;
import org.apache.kafka.connect.runtime.isolation.PluginDiscoveryMode;

/** Makes Kafka's Connect workers find plugins by their manifests. Each worker of each test would scan the whole class path. */
final class PluginDiscovery {

    private PluginDiscovery() {}

    static void useManifests() {
        LoadedClasses.redefine(
                WorkerConfig.class, Advice.to(PluginDiscovery.class).on(named("pluginDiscovery")));
    }

    @Advice.OnMethodExit
    static void replace(@Advice.Return(readOnly = false) PluginDiscoveryMode mode) {
        mode = PluginDiscoveryMode.SERVICE_LOAD;
    }
}

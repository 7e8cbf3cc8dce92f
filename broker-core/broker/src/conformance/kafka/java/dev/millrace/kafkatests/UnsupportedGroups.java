package dev.millrace.kafkatests;

import static net.bytebuddy.matcher.ElementMatchers.isConstructor;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import net.bytebuddy.ByteBuddy;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.dynamic.loading.ClassReloadingStrategy;
import org.apache.kafka.streams.StreamsConfig;

/**
 * Skips a test as soon as it configures a streams group, which Millrace does not have. Many tests run once for each group
 * protocol, so they can't be left out by their names, and each would wait a minute or more before it fails.
 */
final class UnsupportedGroups {

    private UnsupportedGroups() {}

    /** Needs the agent that {@link ServerTakeover} installs. */
    static void skipTheirTests() {
        new ByteBuddy()
                .redefine(StreamsConfig.class)
                .visit(Advice.to(UnsupportedGroups.class).on(isConstructor()))
                .make()
                .load(StreamsConfig.class.getClassLoader(), ClassReloadingStrategy.fromInstalledAgent());
    }

    @Advice.OnMethodExit
    static void check(@Advice.This StreamsConfig config) {
        assumeFalse(
                "streams".equalsIgnoreCase(config.getString(StreamsConfig.GROUP_PROTOCOL_CONFIG)),
                "Streams groups are not supported");
    }
}

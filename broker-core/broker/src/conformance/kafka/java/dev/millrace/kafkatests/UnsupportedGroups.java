package dev.millrace.kafkatests;

import static net.bytebuddy.matcher.ElementMatchers.isConstructor;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import net.bytebuddy.asm.Advice;
import org.apache.kafka.streams.StreamsConfig;

/**
 * Skips a test as soon as it configures a streams group, which Millrace does not have. Many tests run once for each group
 * protocol, and each of those with this protocol would wait a minute or more before it fails.
 */
final class UnsupportedGroups {

    private UnsupportedGroups() {}

    static void skipTheirTests() {
        LoadedClasses.redefine(
                StreamsConfig.class, Advice.to(UnsupportedGroups.class).on(isConstructor()));
    }

    @Advice.OnMethodExit
    static void check(@Advice.This StreamsConfig config) {
        assumeFalse(
                "streams".equalsIgnoreCase(config.getString(StreamsConfig.GROUP_PROTOCOL_CONFIG)),
                "Streams groups are not supported");
    }
}

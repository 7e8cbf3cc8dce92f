package dev.millrace.connect.plugin;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Decides which classes plugins share with the runtime. Types that both sides exchange must be the same class: the JDK, the
 * Connect API with the clients it exposes, SLF4J, the contract for tables. All other classes come from the plugin if it has them. Plugins in Kafka's
 * own packages are treated as plugins.
 */
final class SharedClasses {

    private static final List<String> SHARED = List.of(
            "java.",
            "org.slf4j.",
            "org.apache.kafka.",
            "jakarta.ws.rs.",
            "dev.millrace.rows.contract.",
            "dev.millrace.rows.connect.verify.");

    /** Packages of the JDK that some libraries contain as well. A second copy of them breaks casts. */
    private static final List<String> PERHAPS_OF_THE_JDK =
            List.of("javax.", "org.w3c.dom.", "org.xml.sax.", "org.ietf.jgss.", "jdk.", "sun.");

    private static final Pattern PLUGINS_OF_KAFKA = Pattern.compile("org\\.apache\\.kafka\\.(?:"
            + "connect\\.(?:json|file|mirror|converters)\\..*"
            + "|connect\\.transforms\\.(?!Transformation$|predicates\\.Predicate$).*"
            + "|connect\\.storage\\.(?:StringConverter|SimpleHeaderConverter)"
            + "|connect\\.connector\\.policy\\.(?!ConnectorClientConfig(?:OverridePolicy|Request(?:\\$ClientType)?)$).*"
            + "|common\\.config\\.provider\\.(?!ConfigProvider$).*)");

    private SharedClasses() {}

    static boolean isShared(String className) {
        return SHARED.stream().anyMatch(className::startsWith)
                && !PLUGINS_OF_KAFKA.matcher(className).matches();
    }

    static boolean mayBeOfTheJdk(String className) {
        return PERHAPS_OF_THE_JDK.stream().anyMatch(className::startsWith);
    }
}

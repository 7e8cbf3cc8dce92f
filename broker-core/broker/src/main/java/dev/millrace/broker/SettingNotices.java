package dev.millrace.broker;

import dev.millrace.broker.config.BrokerProperties;
import dev.millrace.broker.config.KnownConfigs;
import dev.millrace.broker.config.SecuritySettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Words the warnings about configured settings that have no effect. Call it after all parts have read theirs. */
final class SettingNotices {

    /** Settings that parts read while they start or run. */
    private static final List<String> READ_LATER = List.of(
            OperatorPolicies.CREATE_TOPIC_POLICY,
            OperatorPolicies.ALTER_CONFIG_POLICY,
            "max.incremental.fetch.session.cache.slots",
            "telemetry.max.bytes",
            "transaction.partition.verification.enable");

    private SettingNotices() {}

    static List<String> of(BrokerProperties settings, NodeSecurity security, boolean hasAuthorizer) {
        List<String> notices = new ArrayList<>(security.notices());
        Set<String> unused = new TreeSet<>(settings.unused());
        unused.removeIf(security::isUsed);
        // Topic defaults are read when a topic needs them.
        KnownConfigs.topic().values().forEach(key -> unused.removeAll(key.synonyms()));
        if (MetricsReporters.loadable(settings.listOf(MetricsReporters.SETTING)).isEmpty()) {
            if (settings.isSet(MetricsReporters.SETTING)) {
                unused.add(MetricsReporters.SETTING);
            }
        } else {
            unused.removeIf(name -> name.startsWith(MetricsReporters.CONTEXT_PREFIX));
        }
        unused.removeAll(READ_LATER);
        if (hasAuthorizer) {
            unused.removeAll(AuthorizerPlugin.SETTINGS);
        }
        notices.addAll(settings.pluginNotices());
        notices.addAll(settings.ignoredNotices());
        for (String name : unused) {
            notices.add("Setting " + name + " has no effect: " + reasonUnused(name));
        }
        return List.copyOf(notices);
    }

    private static String reasonUnused(String name) {
        if (AuthorizerPlugin.SETTINGS.contains(name)) {
            return "authorizer.class.name is not set, so every client may do everything";
        }
        return SecuritySettings.isAboutSecurity(name)
                ? "it applies to none of this node's listeners; see listener.security.protocol.map"
                : "Millrace does not use this Apache Kafka setting";
    }
}

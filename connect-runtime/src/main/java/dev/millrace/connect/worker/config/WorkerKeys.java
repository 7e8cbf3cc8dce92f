package dev.millrace.connect.worker.config;

import dev.millrace.connect.worker.definition.UnknownSettings;
import dev.millrace.rows.NearestName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the keys of a worker's settings apart: known ones, misspelt ones, and those for plugins. Login handlers, REST extensions
 * and the like read their settings from the worker's, and do not define them. Immutable.
 */
final class WorkerKeys {

    private static final Logger LOG = LoggerFactory.getLogger(WorkerKeys.class);

    /** A key this close to a known one is a typing error, whatever plugins the worker has. */
    private static final int TYPO_EDITS_MAX = 2;

    private static final Pattern NAMES_PLUGIN =
            Pattern.compile("((sasl|ssl)\\..*\\.class|interceptor\\.classes|security\\.providers|metric\\.reporters)$");

    /** Settings of Kafka Connect without effect here. They are accepted, so that its files can be used. */
    private static final Set<String> UNUSED = Set.of(
            "listeners",
            "admin.listeners",
            "rest.advertised.listener",
            "access.control.allow.origin",
            "access.control.allow.methods",
            "response.http.headers.config",
            "ssl.client.auth",
            "worker.sync.timeout.ms",
            "worker.unsync.backoff.ms",
            "connect.protocol",
            "scheduled.rebalance.max.delay.ms",
            "inter.worker.key.ttl.ms",
            "inter.worker.key.generation.algorithm",
            "inter.worker.key.size",
            "inter.worker.signature.algorithm",
            "inter.worker.verification.algorithms",
            "metrics.sample.window.ms",
            "metrics.num.samples",
            "metrics.recording.level",
            "metric.reporters");

    private static final List<String> PREFIXES = List.of(
            "producer.",
            "consumer.",
            "admin.",
            "key.converter.",
            "value.converter.",
            "header.converter.",
            "config.providers.",
            "config.storage.",
            "offset.storage.",
            "status.storage.",
            "metrics.context.",
            "listeners.https.",
            "connector.client.config.override.");

    private final Set<String> known = new TreeSet<>(UNUSED);

    WorkerKeys(Set<String> defined) {
        known.addAll(defined);
        known.addAll(AdminClientConfig.configNames());
        known.addAll(ConsumerConfig.configNames());
        known.addAll(ProducerConfig.configNames());
    }

    /** Returns whether a key that has passed {@link #check} is for plugins. */
    boolean isForPlugins(String key) {
        return !known.contains(key)
                && PREFIXES.stream().noneMatch(key::startsWith)
                && !UnknownSettings.isForInternalConverter(key);
    }

    /** Returns whether a key is part of the login or the TLS settings for the worker's schema registry. */
    static boolean isForRegistry(String key) {
        return key.startsWith("basic.auth.")
                || key.startsWith("bearer.auth.")
                || key.startsWith("schema.registry.ssl.");
    }

    /**
     * Warns of the keys that only plugins may read.
     *
     * @throws ConfigException for a key that is misspelt, or that no plugin is likely to read
     */
    void check(Map<String, String> settings) {
        boolean extended =
                !settings.getOrDefault(RequestSettings.REST_EXTENSIONS, "").isBlank();
        boolean namesPlugin = settings.keySet().stream().anyMatch(NAMES_PLUGIN.asPredicate());
        for (String key : settings.keySet()) {
            if (UnknownSettings.isForInternalConverter(key)) {
                LOG.warn("The worker setting {}", UnknownSettings.internalConverterNote(key));
            } else if (isForPlugins(key) && !isForRegistry(key)) {
                Optional<String> near = NearestName.of(key, known);
                String hint = near.map(name -> ": did you mean \"" + name + "\"?")
                        .orElse(": remove it, or check its spelling.");
                boolean plausible = hasForeignPrefix(key)
                        ? NearestName.within(TYPO_EDITS_MAX, key, known).isEmpty()
                        : namesPlugin && near.isEmpty();
                if (!plausible && !extended) {
                    throw new ConfigException("Unknown worker setting \"" + key + "\"" + hint);
                }
                LOG.warn("The worker setting \"{}\" is passed on to plugins. If none reads it{}", key, hint);
            }
        }
    }

    /** Returns whether a key begins with a word that begins no known key, such as {@code oauth.}. */
    private boolean hasForeignPrefix(String key) {
        String prefix = key.substring(0, key.indexOf('.') + 1);
        return Stream.concat(known.stream(), PREFIXES.stream())
                // Plugins read further settings of a registry from the worker's.
                .filter(name -> !name.equals(WorkerConfig.SCHEMA_REGISTRY_URL))
                .noneMatch(name -> name.startsWith(prefix));
    }
}

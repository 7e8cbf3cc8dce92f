package dev.millrace.cli.run;

import dev.millrace.cli.access.BrokerAccess;
import dev.millrace.server.UserError;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;

/** Decides which of a run's client settings a job gets. */
final class JobClients {

    private static final List<String> PREFIXES = List.of("admin.", "consumer.", "producer.");
    private static final Pattern LOGIN = Pattern.compile("(^|\\.)(sasl|ssl\\.keystore)\\.");

    private JobClients() {}

    /** Returns the settings to add to a job's config: none if any client of the job has another address. */
    static Map<String, String> settings(BrokerAccess cluster, Map<?, ?> job) {
        boolean elsewhere = job.entrySet().stream()
                .filter(setting -> setting.getKey().toString().endsWith(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG))
                .anyMatch(address -> !cluster.covers(String.valueOf(address.getValue())));
        Map<String, String> added = new HashMap<>();
        if (!elsewhere) {
            cluster.settings().forEach((name, value) -> {
                if (job.containsKey(name)) {
                    return;
                }
                if (isOfKafka(name)) {
                    added.put(name, value);
                } else { // A setting of a login plugin reaches the clients only with a prefix.
                    PREFIXES.forEach(prefix -> added.put(prefix + name, value));
                }
            });
        }
        added.keySet().removeIf(job::containsKey);
        return added;
    }

    /**
     * Checks the config of a job, whose address the run replaces.
     *
     * @throws UserError when the job has credentials for another address
     */
    static void requireNoForeignLogin(String name, BrokerAccess cluster, Map<String, String> job) {
        String own = job.get(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG);
        if (own != null
                && !BrokerAccess.of(own).covers(cluster.bootstrapServers())
                && job.keySet().stream().anyMatch(LOGIN.asPredicate())) {
            throw new UserError("job " + name + " has a login for " + own + ", and the run is on "
                    + cluster.bootstrapServers() + ": remove bootstrap.servers from its config, or run it there");
        }
    }

    private static boolean isOfKafka(String setting) {
        return AdminClientConfig.configNames().contains(setting)
                || ConsumerConfig.configNames().contains(setting)
                || ProducerConfig.configNames().contains(setting);
    }
}

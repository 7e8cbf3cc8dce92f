package dev.millrace.connect.worker.job;

import static org.apache.kafka.clients.CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG;

import dev.millrace.connect.job.AbstractJobConnector;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.ConfigValue;
import org.apache.kafka.connect.connector.policy.ConnectorClientConfigRequest.ClientType;

/** Decides which of the worker's client settings a job gets, and which of its own it may have. Immutable. */
public final class JobClients {

    /** Settings that each client gets from its purpose. */
    private static final Pattern OF_ONE_CLIENT = Pattern.compile("(bootstrap|group)\\..*|(client|transactional)\\.id"
            + "|(key|value)\\.(de)?serializer|enable\\.auto\\.commit|auto\\.offset\\.reset|isolation\\.level"
            + "|allow\\.auto\\.create\\.topics");

    private static final Pattern CONNECTION = Pattern.compile("(security|ssl|sasl)\\..*");
    private static final Pattern LOGIN = Pattern.compile("(^|\\.)(sasl|ssl\\.keystore)\\.");

    /** @param prefixes the prefixes of the client's settings in a job; the first is also that in the worker */
    private record Client(ClientType type, ConfigDef definition, List<String> prefixes) {}

    private static final List<Client> CLIENTS = List.of(
            new Client(ClientType.ADMIN, AdminClientConfig.configDef(), List.of("admin.")),
            new Client(ClientType.PRODUCER, ProducerConfig.configDef(), List.of("producer.")),
            new Client(
                    ClientType.CONSUMER,
                    ConsumerConfig.configDef(),
                    List.of("consumer.", "main.consumer.", "restore.consumer.", "global.consumer.")));

    /** The worker's override policy. */
    public interface Policy {
        List<ConfigValue> judge(Map<String, Object> parsedSettings, ClientType client);
    }

    private final String bootstrapServers;

    /** The worker's settings, under their names in a job's config. */
    private final Map<String, String> offered = new HashMap<>();

    /** The same settings, with the names that they have in their clients. */
    private final Map<String, String> clientNames = new HashMap<>();

    /**
     * Selects the worker's settings for jobs.
     *
     * @param common returns the settings of the worker's own clients that have these names or are for plugins
     * @param prefixed returns the worker's settings for the clients of connectors that begin with a prefix, without it
     */
    public JobClients(
            Function<Set<String>, Map<String, Object>> common, Function<String, Map<String, Object>> prefixed) {
        this.bootstrapServers =
                String.valueOf(common.apply(Set.of(BOOTSTRAP_SERVERS_CONFIG)).get(BOOTSTRAP_SERVERS_CONFIG));
        for (Client client : CLIENTS) {
            Set<String> names = client.definition().names();
            String prefix = client.prefixes().get(0);
            // A setting of a login plugin reaches the clients only with a prefix.
            common.apply(names).forEach((name, value) -> offer(names.contains(name) ? "" : prefix, name, value));
            // A job logs in as connectors do. Their sizes of batches and fetches don't suit it.
            Map<String, Object> ofConnectors = prefixed.apply(prefix);
            if (covers(bootstrapServers, ofConnectors.getOrDefault(BOOTSTRAP_SERVERS_CONFIG, bootstrapServers))) {
                ofConnectors.forEach((name, value) -> {
                    if (CONNECTION.matcher(name).matches() || !names.contains(name)) {
                        offer(prefix, name, value);
                    }
                });
            }
        }
    }

    private void offer(String prefix, String name, Object value) {
        if (!OF_ONE_CLIENT.matcher(name).matches()) {
            offered.put(prefix + name, String.valueOf(value));
            clientNames.put(prefix + name, name);
        }
    }

    String bootstrapServers() {
        return bootstrapServers;
    }

    /** Returns whether any client of a job has another address than the worker. */
    boolean leadElsewhere(Map<?, ?> job) {
        return job.entrySet().stream()
                .filter(setting -> setting.getKey().toString().endsWith(BOOTSTRAP_SERVERS_CONFIG))
                .anyMatch(address -> !covers(bootstrapServers, address.getValue()));
    }

    /** Returns the settings to add to a job's config: none if any client of the job has another address. */
    Map<String, String> settings(Map<?, ?> job) {
        Map<String, String> added = new HashMap<>(leadElsewhere(job) ? Map.of() : offered);
        added.keySet().removeIf(name -> job.containsKey(name) || job.containsKey(clientNames.get(name)));
        return added;
    }

    /** Returns an error for each client setting of a job's connector that the worker refuses, by the setting's name. */
    public Map<String, String> refusals(Map<String, String> connector, Policy policy) {
        Map<String, String> job = ConnectorDefinition.withPrefix(AbstractJobConnector.CONFIG_PREFIX, connector);
        Map<String, String> refusals = new LinkedHashMap<>();
        String address = job.remove(BOOTSTRAP_SERVERS_CONFIG); // The worker's address replaces it.
        // A check of files has no cluster, and port 0 in its place.
        if (address != null
                && !bootstrapServers.endsWith(":0")
                && !covers(address, bootstrapServers)
                && job.keySet().stream().anyMatch(LOGIN.asPredicate())) {
            refusals.put(
                    AbstractJobConnector.CONFIG_PREFIX + BOOTSTRAP_SERVERS_CONFIG,
                    "The job has a login for " + address + ", and runs on " + bootstrapServers
                            + ": remove bootstrap.servers from its config, or run it there");
        }
        for (Client client : CLIENTS) {
            List<String> prefixes = new ArrayList<>(client.prefixes());
            prefixes.add("");
            for (String prefix : prefixes) {
                Map<String, Object> own = new LinkedHashMap<>(ConnectorDefinition.withPrefix(prefix, job));
                if (prefix.isEmpty()) {
                    own.keySet().retainAll(client.definition().names());
                }
                if (!own.isEmpty()) {
                    judge(own, client, policy, AbstractJobConnector.CONFIG_PREFIX + prefix, refusals);
                }
            }
        }
        return refusals;
    }

    private static void judge(
            Map<String, Object> own, Client client, Policy policy, String prefix, Map<String, String> refusals) {
        Map<String, Object> valid = new LinkedHashMap<>();
        own.forEach((name, value) -> {
            ConfigDef.ConfigKey key = client.definition().configKeys().get(name);
            try {
                // A class may be one of the job's own, which the worker can't load.
                valid.put(
                        name,
                        key != null && key.type != ConfigDef.Type.CLASS
                                ? ConfigDef.parseType(name, value, key.type)
                                : value);
            } catch (ConfigException e) {
                refusals.putIfAbsent(prefix + name, String.valueOf(e.getMessage()));
            }
        });
        for (ConfigValue value : policy.judge(valid, client.type())) {
            value.errorMessages().forEach(error -> refusals.putIfAbsent(prefix + value.name(), error));
        }
    }

    private static boolean covers(String servers, Object others) {
        return addresses(servers).containsAll(addresses(String.valueOf(others)));
    }

    private static List<String> addresses(String servers) {
        return ConnectorDefinition.list(servers.toLowerCase(Locale.ROOT));
    }
}

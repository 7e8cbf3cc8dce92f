package dev.millrace.pipeline.operate.purge;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.connect.job.AbstractJobConnector;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.schemas.client.RegistryConfig;
import dev.millrace.schemas.client.RegistryRequests;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.connect.errors.ConnectException;

/** Finds and deletes the subjects of purged topics, in each registry that a part uses. */
public final class SchemaCleanup {

    private static final List<String> CLIENTS =
            List.of("key.converter.", "value.converter.", AbstractJobConnector.CONFIG_PREFIX);
    private static final Pattern OF_TOPIC = Pattern.compile("(.+)-(key|value)");
    private static final int REFERENCED = 42206;

    final SortedSet<String> subjects = new TreeSet<>();

    /** The reasons, by subject. */
    final SortedMap<String, String> kept = new TreeMap<>();

    private final ConnectWorker worker;
    private final List<Map<String, String>> configs;

    SchemaCleanup(ConnectWorker worker, Remains remains) {
        this(worker, remains.parts().stream().map(Remains.Part::config).toList());
    }

    public SchemaCleanup(ConnectWorker worker, List<Map<String, String>> parts) {
        this.worker = worker;
        Map<String, String> defaults = new HashMap<>();
        worker.settings().withPrefix("").forEach((name, value) -> defaults.put(name, String.valueOf(value)));
        this.configs = Stream.concat(Stream.of(defaults), parts.stream()).toList();
    }

    void run(Ownership ownership, boolean dryRun) {
        boolean registersNone = registersNone();
        for (Map<String, String> settings : registries()) {
            var registry = new RegistryRequests(new RegistryConfig(settings));
            for (JsonNode listed :
                    registry.send("GET", "/subjects?deleted=true", null).body()) {
                String subject = listed.asText();
                Matcher name = OF_TOPIC.matcher(subject);
                if (!name.matches() || !ownership.ownsSchemasOf(name.group(1))) {
                    continue;
                }
                if (registersNone) {
                    kept.put(subject, "auto.register.schemas is false, so others have registered it");
                } else if (dryRun || (delete(registry, subject, false) && delete(registry, subject, true))) {
                    subjects.add(subject);
                } else {
                    kept.put(subject, "another schema refers to it");
                }
            }
        }
    }

    /** Lets emptied topics take any schema. The former ones stay readable by their ids, as dead letters need. */
    public void retire(Set<String> topics) {
        if (registersNone() || topics.isEmpty()) {
            return;
        }
        for (Map<String, String> settings : registries()) {
            var registry = new RegistryRequests(new RegistryConfig(settings));
            topics.forEach(topic -> Stream.of("-key", "-value").forEach(part -> delete(registry, topic + part, false)));
        }
    }

    private boolean registersNone() {
        return hasSetting(".*auto\\.register\\.schemas=\\s*false\\s*");
    }

    private boolean hasSetting(String pattern) {
        return configs.stream()
                .flatMap(config -> config.entrySet().stream())
                .anyMatch(setting -> setting.toString().matches("(?i)" + pattern));
    }

    private Collection<Map<String, String>> registries() {
        Map<String, Map<String, String>> byUrl = new TreeMap<>();
        // A request would start a server's unused registry, which then creates its topic.
        if (hasSetting(".*(converter|format|serde)=.*avro.*")
                || worker.worker().cluster().topics().contains("_schemas")) {
            byUrl.put(worker.settings().schemaRegistryUrl(), worker.settings().schemaRegistrySettings());
        }
        for (Map<String, String> config : configs) {
            for (String client : CLIENTS) {
                if (config.containsKey(client + RegistryConfig.URL)) {
                    Map<String, String> own = ConnectorDefinition.withPrefix(
                            client, worker.worker().secrets().resolve(config));
                    Map<String, String> access = RegistryConfig.accessSettings(own);
                    String url = own.getOrDefault(RegistryConfig.URL, "");
                    access.put(RegistryConfig.URL, url);
                    byUrl.putIfAbsent(url, access);
                }
            }
        }
        byUrl.keySet().removeIf(url -> url.isBlank() || url.startsWith("mock:"));
        return byUrl.values();
    }

    /** Returns false if another schema refers to the subject. */
    private static boolean delete(RegistryRequests registry, String subject, boolean permanent) {
        RegistryRequests.Reply reply = registry.send(
                "DELETE", "/subjects/" + RegistryRequests.encode(subject) + "?permanent=" + permanent, null);
        boolean isGone = reply.status() == 200 || reply.status() == 404;
        if (!isGone && reply.body().path("error_code").asInt() != REFERENCED) {
            throw new ConnectException("the registry keeps subject " + subject + ": "
                    + reply.body().path("message").asText());
        }
        return isGone;
    }
}

package dev.millrace.cli.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.cli.client.Connectors;
import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.client.Status;
import dev.millrace.connect.secret.LiteralSecrets;
import dev.millrace.server.UserError;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Hides the secrets in a worker's answers, by their names and the plugins' definitions. */
public final class Masking {

    /** Shorter values stay in free text, because they also occur by chance. */
    private static final int LENGTH_MIN = 4;

    private static final Pattern NAMES_PLUGIN =
            Pattern.compile("connector\\.class|(key|value|header)\\.converter|(transforms|predicates)\\.[^.]+\\.type");

    private final RestClient client;
    private final Map<String, List<String>> passwordsByPlugin = new HashMap<>();

    public Masking(RestClient client) {
        this.client = client;
    }

    /** Returns the config of a connector without secrets. */
    public Map<String, String> config(String name) {
        Map<String, String> config = new Connectors(client)
                .config(name)
                .orElseThrow(() -> new UserError("connector " + name + " was deleted meanwhile"));
        return mask(config);
    }

    /** Returns a status whose traces have none of the connector's secrets. */
    public Status status(String name) {
        var connectors = new Connectors(client);
        Status status = connectors.status(name);
        if (client.isMillrace() || status.failures().isEmpty()) {
            return status;
        }
        Map<String, String> config = connectors.config(name).orElse(Map.of());
        return status.withTraces(trace -> hide(trace, config));
    }

    Map<String, String> mask(Map<String, String> config) {
        return literals(config).mask(config);
    }

    private LiteralSecrets literals(Map<String, String> config) {
        Set<String> passwords = new HashSet<>();
        config.forEach((setting, plugin) -> {
            if (NAMES_PLUGIN.matcher(setting).matches() && !plugin.isBlank()) {
                String prefix = setting.equals("connector.class") ? "" : setting.replaceFirst("\\.type$", "") + ".";
                passwordsByPlugin
                        .computeIfAbsent(plugin, this::passwords)
                        .forEach(name -> passwords.add(prefix + name));
            }
        });
        return new LiteralSecrets(passwords);
    }

    String hide(String text, Map<String, String> config) {
        return literals(config).in(config).stream()
                .filter(secret -> secret.length() >= LENGTH_MIN)
                .sorted(Comparator.comparingInt(String::length).reversed())
                .reduce(text, (hidden, secret) -> hidden.replace(secret, LiteralSecrets.HIDDEN));
    }

    private List<String> passwords(String plugin) {
        return client.find(RestClient.path("connector-plugins", plugin, "config")).stream()
                .flatMap(JsonNode::valueStream)
                .filter(definition -> definition.path("type").asText().equals("PASSWORD"))
                .map(definition -> definition.path("name").asText())
                .toList();
    }
}

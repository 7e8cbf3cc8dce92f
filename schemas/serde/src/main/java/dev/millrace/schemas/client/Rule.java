package dev.millrace.schemas.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A rule of a schema's data contract. Confluent's clients run it on each record, to check, encrypt or migrate it. Millrace runs none.
 *
 * @param mode Confluent's name: {@code WRITE}, {@code READ}, {@code WRITEREAD}, {@code UPGRADE}, {@code DOWNGRADE} or {@code UPDOWN}
 * @param enabled whether the registry asks clients to run it
 * @param encodes whether it changes the serialized bytes as a whole
 * @param optionalForReaders whether its owner lets a reader go on that can't run it, as one without the key of a field
 */
public record Rule(
        String name, String type, String mode, boolean enabled, boolean encodes, boolean optionalForReaders) {

    private static final String ENCODING_RULES = "encodingRules";
    private static final Set<String> NOT_IN_CLIENTS = Set.of("NONE", "GATEWAY", "SERVER");

    /** The moments at which a rule can run. */
    public enum Use {
        WRITE("WRITEREAD"),
        READ("WRITEREAD"),
        UPGRADE("UPDOWN"),
        DOWNGRADE("UPDOWN");

        private final String sharedMode;

        Use(String sharedMode) {
            this.sharedMode = sharedMode;
        }
    }

    static List<Rule> listOf(JsonNode ruleSet) {
        boolean inClients = !NOT_IN_CLIENTS.contains(ruleSet.path("enableAt").asText());
        List<Rule> rules = new ArrayList<>();
        for (String list : List.of(ENCODING_RULES, "domainRules", "migrationRules")) {
            for (JsonNode rule : ruleSet.path(list)) {
                // Of two actions, the second is for reading.
                String onFailure = rule.path("onFailure").asText();
                rules.add(new Rule(
                        rule.path("name").asText(),
                        rule.path("type").asText(),
                        rule.path("mode").asText(),
                        inClients && !rule.path("disabled").asBoolean(),
                        list.equals(ENCODING_RULES),
                        onFailure.equals("NONE") || onFailure.endsWith(",NONE")));
            }
        }
        return List.copyOf(rules);
    }

    boolean isNeededFor(Use use) {
        return (mode.equals(use.name()) || mode.equals(use.sharedMode))
                && !(use == Use.READ && optionalForReaders && !encodes);
    }

    @Override
    public String toString() {
        return "rule " + name + " (" + type + ")";
    }
}

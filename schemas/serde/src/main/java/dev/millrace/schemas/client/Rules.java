package dev.millrace.schemas.client;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Refuses a schema with a {@link Rule} that Confluent's clients would run, unless Confluent's settings disable it. Any thread. */
public final class Rules {

    private static final String PREFIX = "rule.executors.";
    private static final String SUFFIX = ".disabled";
    private static final String ANY_RULE = "_default_";

    /** The setting that disables all rules. */
    public static final String ALL_DISABLED = PREFIX + ANY_RULE + SUFFIX;

    private final Map<String, ?> settings;

    Rules(Map<String, ?> settings) {
        this.settings = settings;
    }

    /** Returns the first rule that would have to run. */
    public Optional<Rule> needed(StoredSchema schema, Rule.Use use) {
        return schema.rules().stream()
                .filter(rule -> rule.isNeededFor(use) && isEnabled(rule))
                .findFirst();
    }

    /** @param name names the schema in the error */
    void requireNone(StoredSchema schema, Rule.Use use, String name) {
        needed(schema, use).ifPresent(rule -> {
            throw new RegistryRefusedException(name + " has the " + rule + ", and Millrace runs no rules: "
                    + (use == Rule.Use.WRITE ? "write" : "read")
                    + " with Confluent's client, or do without the rule by setting "
                    + PREFIX + rule.name() + SUFFIX + " to true");
        });
    }

    private boolean isEnabled(Rule rule) {
        return Stream.of(rule.name(), "_" + rule.type() + "_", ANY_RULE)
                .<Object>map(scope -> settings.get(PREFIX + scope + SUFFIX))
                .filter(Objects::nonNull)
                .findFirst()
                .map(disabled -> !Boolean.parseBoolean(disabled.toString().strip()))
                .orElse(rule.enabled());
    }
}

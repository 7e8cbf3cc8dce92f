package dev.millrace.connector.transforms;

import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/** The definitions that the plugins share. */
final class SharedSettings {

    static final String VERSION =
            Objects.requireNonNullElse(SharedSettings.class.getPackage().getImplementationVersion(), "dev");

    static final String SQL_RULES = "sql.rules";

    private SharedSettings() {}

    static ConfigDef withSqlRules(ConfigDef definition) {
        return definition.define(
                SQL_RULES,
                ConfigDef.Type.BOOLEAN,
                false,
                ConfigDef.Importance.LOW,
                "Whether expressions work as in SQL: computing with null gives null, a comparison between different types fails, and"
                        + " arithmetic has one type for all records.");
    }

    /** Returns a validator that reports the {@link IllegalArgumentException} of a parser. */
    static ConfigDef.Validator parsedBy(Consumer<String> parser) {
        return (name, value) -> {
            try {
                if (value instanceof List<?> items) {
                    items.forEach(item -> parser.accept(item.toString()));
                } else {
                    parser.accept(Objects.toString(value, ""));
                }
            } catch (IllegalArgumentException e) {
                throw new ConfigException(name + ": " + e.getMessage());
            }
        };
    }
}

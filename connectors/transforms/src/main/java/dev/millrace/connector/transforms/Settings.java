package dev.millrace.connector.transforms;

import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/** The definitions that the plugins share. */
final class Settings {

    static final String VERSION =
            Objects.requireNonNullElse(Settings.class.getPackage().getImplementationVersion(), "dev");

    static final String PROPAGATE_NULLS = "propagate.nulls";

    private Settings() {}

    static ConfigDef withPropagateNulls(ConfigDef definition) {
        return definition.define(
                PROPAGATE_NULLS,
                ConfigDef.Type.BOOLEAN,
                false,
                ConfigDef.Importance.LOW,
                "Whether computing with a null field gives null, as in SQL, instead of failing the record. A condition is then false.");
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

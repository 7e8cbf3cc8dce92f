package dev.millrace.connector.transforms;

import dev.millrace.rows.contract.PluginVersion;
import dev.millrace.rows.contract.StrictSettings;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/** The common part of the transformations and the predicate. */
abstract class RecordPlugin implements PluginVersion, StrictSettings {

    static final String SQL_RULES = "sql.rules";

    public abstract ConfigDef config();

    abstract void configure(AbstractConfig config);

    public void configure(Map<String, ?> settings) {
        configure(new AbstractConfig(config(), settings, false));
    }

    @Override
    public String version() {
        return PluginVersion.of(getClass());
    }

    public void close() {}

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
                Problem problem = Problem.of(Code.INVALID_SETTING, Term.setting(name), ": ", e.getMessage());
                throw (ConfigException) new ConfigException(problem.toString()).initCause(problem.toException(e));
            }
        };
    }
}

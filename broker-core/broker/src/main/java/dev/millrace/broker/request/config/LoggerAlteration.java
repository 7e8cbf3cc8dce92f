package dev.millrace.broker.request.config;

import dev.millrace.broker.metadata.command.AlterConfigs;
import dev.millrace.broker.request.BrokerContext;
import dev.millrace.broker.request.Loggers;
import java.util.Map;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidRequestException;

/** Changes the levels of this broker's loggers (KIP-412). The levels are not stored: a restart resets them. */
final class LoggerAlteration {

    private final BrokerContext context;

    LoggerAlteration(BrokerContext context) {
        this.context = context;
    }

    /**
     * Applies all changes or none.
     *
     * @throws InvalidRequestException for another broker, or an operation that levels don't support
     * @throws InvalidConfigurationException for an unknown logger or level
     */
    void apply(AlterConfigs.Alteration alteration, boolean validateOnly) {
        context.node().requireThisNode(alteration.resource().name());
        Map<String, String> levels = context.loggers().levels();
        alteration.changes().forEach(change -> check(change, levels));
        if (!validateOnly) {
            alteration.changes().forEach(this::apply);
        }
    }

    private static void check(AlterConfigs.Change change, Map<String, String> levels) {
        if (change.operation() != AlterConfigs.Operation.SET && change.operation() != AlterConfigs.Operation.DELETE) {
            throw new InvalidRequestException("Can't " + change.operation() + " the level of " + change.key()
                    + ": it is not a list. Use SET or DELETE.");
        }
        if (change.operation() == AlterConfigs.Operation.SET && change.value() == null) {
            throw new InvalidRequestException(
                    "The level of " + change.key() + " is null: expected one of " + Loggers.LEVELS);
        }
        if (!levels.containsKey(change.key())) {
            throw new InvalidConfigurationException("Unknown logger " + change.key() + ".");
        }
        if (change.operation() == AlterConfigs.Operation.DELETE && change.key().equals(Loggers.ROOT)) {
            throw new InvalidRequestException("The level of the root logger can't be deleted: set it instead.");
        }
        if (change.operation() == AlterConfigs.Operation.SET && !Loggers.LEVELS.contains(change.value())) {
            throw new InvalidConfigurationException(
                    change.key() + "=" + change.value() + ": expected one of " + Loggers.LEVELS);
        }
    }

    private void apply(AlterConfigs.Change change) {
        if (change.value() == null || change.operation() == AlterConfigs.Operation.DELETE) {
            context.loggers().reset(change.key());
        } else {
            context.loggers().set(change.key(), change.value());
        }
    }
}

package dev.millrace.broker.metadata.controller;

import dev.millrace.broker.config.ConfigKey;
import dev.millrace.broker.config.KnownConfigs;
import dev.millrace.broker.metadata.config.BrokerConfigLayers;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.jspecify.annotations.Nullable;

/** Decides which broker configs can be changed at runtime, and to which values (KIP-226). Stateless; any thread. */
final class BrokerConfigValidator {

    /** A config of a single listener. */
    private static final Pattern OF_LISTENER = Pattern.compile("listener\\.name\\.[^.]+\\.(.*)");

    private static final String CLEANER_THREADS = "log.cleaner.threads";
    private static final String CLEANER_MAP = "log.cleaner.dedupe.buffer.size";
    private static final long CLEANER_MAP_BYTES_MIN = 1 << 20;

    /** Thread pools that can at most double or halve with one change. */
    private static final Set<String> THREADS = Set.of(
            CLEANER_THREADS,
            "num.io.threads",
            "num.network.threads",
            "num.replica.fetchers",
            "num.recovery.threads.per.data.dir",
            "background.threads");

    /** The listener configs that can be set for all brokers at once; the others are set per broker. */
    private static final Set<String> OF_A_LISTENER_OF_ALL =
            Set.of("max.connections", "max.connection.creation.rate", "num.network.threads");

    private BrokerConfigValidator() {}

    /**
     * Validates changed configs. Unknown names are accepted, as in Kafka, because they may belong to a plugin. So are
     * the configs of unknown listeners, which may be added later.
     *
     * @param ofAll whether the configs apply to all brokers rather than to one
     * @param changed the configs with new or changed values
     * @param brokers the broker's current configs
     * @throws InvalidRequestException naming the config and why it can't be set
     */
    static void check(boolean ofAll, Map<String, String> changed, BrokerConfigLayers brokers) {
        changed.forEach((name, value) -> check(ofAll, name, value, brokers));
        if (changed.containsKey(CLEANER_THREADS) || changed.containsKey(CLEANER_MAP)) {
            long threads = number(CLEANER_THREADS, changed, brokers);
            long bytes = number(CLEANER_MAP, changed, brokers);
            if (bytes / Math.max(1, threads) < CLEANER_MAP_BYTES_MIN) {
                throw new InvalidRequestException(CLEANER_MAP + "=" + bytes + ": expected " + CLEANER_MAP_BYTES_MIN
                        + " or more for each of " + CLEANER_THREADS + "=" + threads + ".");
            }
        }
    }

    private static long number(String name, Map<String, String> changed, BrokerConfigLayers brokers) {
        ConfigKey key = Objects.requireNonNull(KnownConfigs.broker().get(name));
        String value = changed.get(name);
        return ((Number) key.parse(value == null ? currentValue(key, brokers) : value)).longValue();
    }

    /** Returns the current value, or the default. */
    private static String currentValue(ConfigKey key, BrokerConfigLayers brokers) {
        return Objects.requireNonNullElse(brokers.value(key.name()), key.defaultValue());
    }

    private static void check(boolean ofAll, String name, String value, BrokerConfigLayers brokers) {
        Matcher prefixed = OF_LISTENER.matcher(name);
        boolean ofListener = prefixed.matches();
        String bare = ofListener ? prefixed.group(1) : name;
        ConfigKey key = KnownConfigs.broker().get(bare);
        if (KnownConfigs.replicationRates().containsKey(name)) {
            checkRate(name, value);
        }
        if (!ofListener && key != null && key.update() == ConfigKey.Update.READ_ONLY) {
            throw new InvalidRequestException(
                    name + " can't be changed at runtime: set it in the configuration file and restart the broker.");
        }
        if (!ofListener && SslConfigs.RECONFIGURABLE_CONFIGS.contains(name)) {
            throw new InvalidRequestException(
                    name + " can only be set per listener: use listener.name.NAME." + name + ".");
        }
        if (ofAll && (ofListener ? !OF_A_LISTENER_OF_ALL.contains(bare) : isOfOneBroker(key))) {
            throw new InvalidRequestException(name + " can only be set per broker: name a broker id in the resource.");
        }
        if (key == null) {
            return;
        }
        Object parsed;
        try {
            parsed = key.parse(value);
        } catch (ConfigException e) {
            throw new InvalidRequestException(e.getMessage(), e);
        }
        if (THREADS.contains(name)) {
            checkThreads(key, (Integer) parsed, brokers);
        }
    }

    private static boolean isOfOneBroker(@Nullable ConfigKey key) {
        return key != null && key.update() == ConfigKey.Update.PER_BROKER;
    }

    private static void checkRate(String name, String value) {
        boolean sound;
        try {
            sound = Long.parseLong(value.strip()) >= 0;
        } catch (NumberFormatException e) {
            sound = false;
        }
        if (!sound) {
            throw new InvalidRequestException(name + "=" + value + ": expected a number of bytes, 0 or more.");
        }
    }

    private static void checkThreads(ConfigKey key, int wanted, BrokerConfigLayers brokers) {
        int now = (Integer) key.parse(currentValue(key, brokers));
        if (wanted < Math.max(1, now / 2) || wanted > Math.max(1, now * 2)) {
            throw new InvalidRequestException(
                    key.name() + "=" + wanted + ": expected from half to twice the current value " + now + ".");
        }
    }
}

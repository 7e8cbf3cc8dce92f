package dev.millrace.connect.worker.config;

import static dev.millrace.connect.secret.LiteralSecrets.HIDDEN;

import dev.millrace.connect.secret.CopiedSecrets;
import dev.millrace.connect.secret.EncryptedValues;
import dev.millrace.connect.secret.LiteralSecrets;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts connector configs between three forms: as users write them, as they are stored, and as responses show them. Any
 * thread.
 */
public final class ConfigSecrets {

    private static final Logger LOG = LoggerFactory.getLogger(ConfigSecrets.class);
    private static final Set<String> NEVER_SECRET =
            Set.of(ConnectorDefinition.CONNECTOR_CLASS, ConnectorDefinition.TASKS_MAX, ConnectorDefinition.TOPICS);

    private final Function<Map<String, String>, Optional<Set<String>>> passwords;
    private final EncryptedValues encrypted;
    private final boolean masking;

    /**
     * Creates the conversions.
     *
     * @param passwords see {@link PasswordSettings#of}
     */
    ConfigSecrets(
            Function<Map<String, String>, Optional<Set<String>>> passwords,
            EncryptedValues encrypted,
            boolean masking) {
        this.passwords = passwords;
        this.encrypted = encrypted;
        this.masking = masking;
    }

    /** Returns conversions whose responses hide secrets, whatever the worker's setting is. */
    public ConfigSecrets alwaysMasking() {
        return new ConfigSecrets(passwords, encrypted, true);
    }

    /** Returns a connector's config for a response. */
    public Map<String, String> shown(Map<String, String> config) {
        return masking ? masked(config) : encrypted.decrypt(config);
    }

    /** Returns a task's config for a response. */
    public Map<String, String> shown(Map<String, String> task, Map<String, String> connector) {
        if (!masking) {
            return encrypted.decrypt(task);
        }
        LiteralSecrets literals = literalsOrAll(connector);
        Map<String, String> hidden =
                literals.in(connector).stream().collect(Collectors.toMap(secret -> secret, secret -> HIDDEN));
        return EncryptedValues.mask(
                literals.mask(CopiedSecrets.replace(task, connector, literals.mask(connector), hidden)));
    }

    /** Returns a stored config as its user wrote it, with readable secrets. */
    public Map<String, String> revealed(Map<String, String> stored) {
        return encrypted.decrypt(stored);
    }

    public Map<String, String> masked(Map<String, String> config) {
        return EncryptedValues.mask(literalsOrAll(config).mask(config));
    }

    /** While a plugin fails to define its settings, any of them may be a password. */
    private LiteralSecrets literalsOrAll(Map<String, String> config) {
        return new LiteralSecrets(passwords
                .apply(config)
                .orElseGet(() -> config.keySet().stream()
                        .filter(setting -> !NEVER_SECRET.contains(setting))
                        .collect(Collectors.toSet())));
    }

    LiteralSecrets literals(Map<String, String> config) {
        return new LiteralSecrets(passwords.apply(config).orElse(Set.of()));
    }

    /**
     * Returns the wanted config with the stored secrets in place of {@code [hidden]}. In a setting without secrets, that text
     * is an ordinary value.
     *
     * @param stored null for a new connector
     * @throws RequestRefusedException (400) when no stored secret matches
     */
    public Map<String, String> withStoredValues(Map<String, String> wanted, @Nullable Map<String, String> stored) {
        Map<String, String> present = stored == null ? Map.of() : stored;
        Map<String, String> complete = new LinkedHashMap<>(wanted);
        complete.replaceAll((setting, value) -> {
            if (value == null || !value.contains(HIDDEN)) {
                return value;
            }
            return value.equals(masked(present).get(setting))
                    ? present.getOrDefault(setting, value)
                    : fill(
                            literals(wanted),
                            setting,
                            value,
                            encrypted.decrypt(present).get(setting));
        });
        return complete;
    }

    /** Fills a value that has changed around its secrets, such as a URL with another host. */
    private static String fill(LiteralSecrets literals, String setting, String value, @Nullable String stored) {
        List<String> wanted = literals.in(setting, value);
        List<String> present = literals.in(setting, stored);
        if (stored != null && value.equals(HIDDEN) && !(wanted.isEmpty() && present.isEmpty())) {
            return stored;
        }
        if (wanted.stream().noneMatch(secret -> secret.contains(HIDDEN))) {
            return value;
        }
        // Several secrets may have changed places.
        if (!wanted.equals(List.of(HIDDEN)) || present.size() != 1) {
            throw RequestRefusedException.badRequest(setting + " contains " + HIDDEN
                    + ", but no stored secret matches it: write the secret, or a reference to a config provider");
        }
        return literals.replace(setting, value, hidden -> present.get(0));
    }

    /** Returns a config for a topic: with its secrets encrypted, if the worker has a key. */
    public Map<String, String> toStore(Map<String, String> config) {
        return toStore(config, config);
    }

    Map<String, String> toStore(Map<String, String> task, Map<String, String> connector) {
        if (!encrypted.encrypts()) {
            return encrypted.decrypt(task);
        }
        Set<String> defined = passwords
                .apply(connector)
                .orElseThrow(
                        () -> new RequestRefusedException(
                                503,
                                "A plugin does not define its settings, so their secrets can't be encrypted: validate the config to see the cause"));
        return new LiteralSecrets(defined).replace(encrypted.withFirstKey(task), encrypted::encrypt);
    }

    /** Returns the reference for a secret, or the secret if the worker has no key. */
    String encrypt(String secret) {
        return encrypted.encrypt(secret);
    }

    /** Logs the settings of a stored config whose secrets are readable. */
    public void warnIfReadable(Map<String, String> stored) {
        LiteralSecrets literals = literals(stored);
        List<String> readable = stored.keySet().stream()
                .filter(setting -> literals.isWrittenOut(setting, stored.get(setting)))
                .sorted()
                .toList();
        if (!readable.isEmpty()) {
            LOG.warn(
                    "Secrets are readable in the config topic: use a config provider, or give the workers {}. connector={} settings={}",
                    EncryptedValues.KEYS,
                    stored.get(ConnectorDefinition.NAME),
                    readable);
        }
    }
}

package dev.millrace.connect.secret;

import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigData;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.provider.ConfigProvider;

/** The built-in config provider whose references contain their value in encrypted form. Immutable. */
public final class EncryptedValues implements ConfigProvider {

    /** The name of the provider in references. */
    public static final String NAME = "millrace-encrypted";

    /** The worker setting with the keys. */
    public static final String KEYS = "secrets.encryption.keys";

    private static final String PREFIX = "${" + NAME + ":v1:";
    private static final Pattern REFERENCE = Pattern.compile(Pattern.quote(PREFIX) + "([^}]*)}");

    private final List<SecretCipher> ciphers = new ArrayList<>();
    private final boolean encrypts;

    /**
     * Reads the keys.
     *
     * @param keys in Base64, separated by commas; the first encrypts unless it is {@code none}, all decrypt
     * @throws ConfigException when a key is malformed
     */
    public EncryptedValues(String keys) {
        String[] listed = (keys.isBlank() ? "none" : keys.strip()).split("\\s*,\\s*", -1);
        encrypts = !listed[0].equals("none");
        for (int i = encrypts ? 0 : 1; i < listed.length; i++) {
            byte[] key = decode(listed[i]);
            if (key.length != SecretCipher.KEY_BYTES) {
                throw new ConfigException("Key " + (i + 1) + " of " + KEYS
                        + " is not 32 bytes in Base64: create one with `openssl rand -base64 32`");
            }
            ciphers.add(new SecretCipher(key));
        }
    }

    /** Returns no bytes for malformed text. The decoder's own message would quote from it. */
    private static byte[] decode(String text) {
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            return new byte[0];
        }
    }

    public boolean encrypts() {
        return encrypts;
    }

    /** Returns the reference for a secret, or the secret if no key encrypts. */
    public String encrypt(String secret) {
        return encrypts
                ? PREFIX + Base64.getEncoder().encodeToString(ciphers.get(0).encrypt(secret)) + "}"
                : secret;
    }

    /** Returns the config with this provider's references resolved. References of unknown keys stay. */
    public Map<String, String> decrypt(Map<String, String> config) {
        return replace(config, reference -> decrypt(reference.group(1)).orElse(reference.group()));
    }

    private Optional<String> decrypt(String text) {
        return ciphers.stream()
                .flatMap(cipher -> cipher.decrypt(decode(text)).stream())
                .findFirst();
    }

    /** Returns the config with {@value LiteralSecrets#HIDDEN} for this provider's references. */
    public static Map<String, String> mask(Map<String, String> config) {
        return replace(config, reference -> LiteralSecrets.HIDDEN);
    }

    private static Map<String, String> replace(Map<String, String> config, Function<MatchResult, String> replacement) {
        Map<String, String> replaced = new LinkedHashMap<>(config);
        replaced.replaceAll((setting, value) -> value == null
                ? value
                : REFERENCE.matcher(value).replaceAll(replacement.andThen(Matcher::quoteReplacement)));
        return replaced;
    }

    /** Returns the config with this provider's references encrypted by the first key. References of unknown keys stay. */
    public Map<String, String> withFirstKey(Map<String, String> config) {
        return replace(
                config,
                reference -> decrypt(reference.group(1)).map(this::encrypt).orElse(reference.group()));
    }

    @Override
    public ConfigData get(String version) {
        return new ConfigData(Map.of());
    }

    @Override
    public ConfigData get(String version, Set<String> texts) {
        Map<String, String> secrets = new HashMap<>();
        for (String text : texts) {
            secrets.put(
                    text,
                    decrypt(text)
                            .orElseThrow(() -> new ConfigException(
                                    "No key of this worker decrypts a stored secret: add its key to " + KEYS
                                            + ", or set the secret again")));
        }
        return new ConfigData(secrets);
    }

    @Override
    public void configure(Map<String, ?> settings) {}

    @Override
    public void close() {}
}

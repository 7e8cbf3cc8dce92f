package dev.millrace.connect.secret;

import dev.millrace.connect.secret.SecretPatterns.Span;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds and replaces the secrets that are written out in a config. References to config providers stay. Immutable. */
public final class LiteralSecrets {

    /** The text in place of a secret. */
    public static final String HIDDEN = "[hidden]";

    /** Knows no plugin's definitions. */
    public static final LiteralSecrets BY_NAME = new LiteralSecrets(Set.of());

    private static final Pattern REFERENCE = Pattern.compile("\\$\\{[\\w.-]+:[^}]*}");
    private static final String IN_REFERENCE = "\0";
    private static final Pattern OUTSIDE_REFERENCES = Pattern.compile("[^\\x00]+");

    /** Text that joins references, as in {@code ${env:USER}:${env:PASSWORD}}. */
    private static final Pattern JOINT = Pattern.compile("(?i)(basic|bearer)?\\W*");

    private final Set<String> passwords;

    /**
     * Creates the rules for a config.
     *
     * @param passwords the settings that are secret whatever their name
     */
    public LiteralSecrets(Set<String> passwords) {
        this.passwords = Set.copyOf(passwords);
    }

    /** Returns the config with {@value #HIDDEN} for each secret. */
    public Map<String, String> mask(Map<String, String> config) {
        return replace(config, secret -> HIDDEN);
    }

    /** Returns the config with each secret replaced. */
    public Map<String, String> replace(Map<String, String> config, UnaryOperator<String> replacement) {
        Map<String, String> replaced = new LinkedHashMap<>(config);
        replaced.replaceAll((setting, value) -> value == null ? value : replace(setting, value, replacement));
        return replaced;
    }

    /** Returns the value with each secret replaced, from left to right. */
    public String replace(String setting, String value, UnaryOperator<String> replacement) {
        var replaced = new StringBuilder();
        int done = 0;
        for (Span span : spans(setting, value)) {
            replaced.append(value, done, span.start())
                    .append(replacement.apply(value.substring(span.start(), span.end())));
            done = span.end();
        }
        return replaced.append(value, done, value.length()).toString();
    }

    /** Returns the secrets of a setting, from left to right. */
    public List<String> in(String setting, @Nullable String value) {
        return value == null
                ? List.of()
                : spans(setting, value).stream()
                        .map(span -> value.substring(span.start(), span.end()))
                        .toList();
    }

    /**
     * Returns whether a setting deserves a warning for a secret that is written out. The syntax around references is hidden
     * too, but is no reason for one.
     */
    public boolean isWrittenOut(String setting, @Nullable String value) {
        if (value == null || !REFERENCE.matcher(value).find()) {
            return !in(setting, value).isEmpty();
        }
        return in(setting.endsWith("jaas.config") ? "" : setting, value).stream()
                .anyMatch(JOINT.asMatchPredicate().negate());
    }

    /** Returns all secrets of a config, and the secrets within them, such as the password in a JAAS config. */
    public Set<String> in(Map<String, String> config) {
        Set<String> secrets = new LinkedHashSet<>();
        config.forEach((setting, value) -> {
            if (!setting.equals("name")) {
                secrets.addAll(in("", value));
            }
            for (String secret : in(setting, value)) {
                secrets.add(secret);
                secrets.addAll(in("", secret));
            }
        });
        return secrets;
    }

    private List<Span> spans(String setting, String value) {
        if (value.isBlank() || setting.equals("name")) {
            return List.of();
        }
        // The colons and slashes of a reference must not look like those of a URL.
        String blanked = REFERENCE
                .matcher(value)
                .replaceAll(match -> IN_REFERENCE.repeat(match.group().length()));
        boolean flag = value.equalsIgnoreCase("true") || value.equalsIgnoreCase("false");
        boolean isSecret = passwords.contains(setting) || (SecretPatterns.isSecretName(setting) && !flag);
        if (isSecret && blanked.equals(value)) {
            return List.of(new Span(0, value.length()));
        }
        return (isSecret ? List.of(new Span(0, value.length())) : SecretPatterns.embeddedIn(blanked))
                .stream()
                        .flatMap(span -> OUTSIDE_REFERENCES
                                .matcher(blanked)
                                .region(span.start(), span.end())
                                .results())
                        .filter(text -> !text.group().isBlank())
                        .map(text -> new Span(text.start(), text.end()))
                        .toList();
    }
}

package dev.millrace.connect.secret;

import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Remembers the secrets that plugins have received, and removes them from text. Thread-safe. */
public final class KnownSecrets {

    /** The secrets of all workers in this process, which share one log. Abandoned tasks log after their worker has closed. */
    public static final KnownSecrets OF_PROCESS = new KnownSecrets();

    /** The reason why a plugin has received a secret. Each has its own bound, so validations displace no secret in use. */
    public enum Use {
        RUNNING(10_000),
        VALIDATION(500);

        private final int countMax;

        Use(int countMax) {
            this.countMax = countMax;
        }
    }

    /** The least recently added secret comes first. */
    private final Map<Use, Set<String>> byUse = new EnumMap<>(Use.class);

    private volatile List<String> all = List.of();

    public synchronized void add(Use use, Collection<String> secrets) {
        Set<String> known = byUse.computeIfAbsent(use, any -> new LinkedHashSet<>());
        for (String secret : secrets) {
            String parsed = secret.strip(); // A ConfigDef trims values, and files often end with a line break.
            known.remove(parsed);
            known.add(parsed);
            if (known.size() > use.countMax) {
                known.remove(known.iterator().next());
            }
        }
        all = byUse.values().stream().flatMap(Set::stream).toList();
    }

    /** Returns the text with {@value LiteralSecrets#HIDDEN} for each secret. */
    public String hide(String text) {
        List<String> secrets = all;
        return secrets.isEmpty() ? text : Occurrences.replace(text, secrets, secret -> LiteralSecrets.HIDDEN);
    }
}

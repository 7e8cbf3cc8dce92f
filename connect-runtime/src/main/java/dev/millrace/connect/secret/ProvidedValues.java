package dev.millrace.connect.secret;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.regex.MatchResult;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigTransformer;
import org.apache.kafka.common.config.ConfigTransformerResult;
import org.apache.kafka.common.config.provider.ConfigProvider;

/** Resolves references to config providers, and remembers the recent values of each reference. Thread-safe. */
public final class ProvidedValues {

    private static final int REMEMBERED_MAX = 10_000;

    /** Starts the names of the extra settings that hold one reference each. */
    private static final String SINGLE = "\0";

    private record Provided(String reference, String value) {}

    private final ConfigTransformer transformer;

    /** A provider may return another value at each call. The oldest comes first. Guarded by this. */
    private final Set<Provided> remembered = new LinkedHashSet<>();

    public ProvidedValues(Map<String, ConfigProvider> providers) {
        transformer = new ConfigTransformer(providers);
    }

    /**
     * Returns the config with references resolved.
     *
     * @param expiry receives the shortest validity of a value; not called if none expires
     */
    public Map<String, String> resolve(Map<String, String> config, LongConsumer expiry) {
        config.forEach(ReferenceSearch::requireQuick);
        Set<String> references = config.values().stream()
                .filter(Objects::nonNull)
                .flatMap(value ->
                        ConfigTransformer.DEFAULT_PATTERN.matcher(value).results())
                .map(MatchResult::group)
                .collect(Collectors.toSet());
        Map<String, String> extended = new HashMap<>(config);
        references.forEach(reference -> extended.put(SINGLE + reference, reference));
        ConfigTransformerResult result = transformer.transform(extended);
        result.ttls().values().stream().mapToLong(Long::longValue).min().ifPresent(expiry);
        references.forEach(reference ->
                remember(new Provided(reference, result.data().getOrDefault(SINGLE + reference, reference))));
        Map<String, String> resolved = new LinkedHashMap<>(config);
        resolved.replaceAll(result.data()::getOrDefault);
        return resolved;
    }

    private synchronized void remember(Provided provided) {
        if (provided.value().isEmpty() || provided.value().equals(provided.reference())) {
            return;
        }
        remembered.remove(provided);
        remembered.add(provided);
        if (remembered.size() > REMEMBERED_MAX) {
            remembered.remove(remembered.iterator().next());
        }
    }

    /** Returns the reference for each provider's value in a resolved config. */
    public synchronized Map<String, String> referencesByValue(Map<String, String> raw, Map<String, String> resolved) {
        Map<String, String> references = new HashMap<>();
        new TreeMap<>(raw).forEach((setting, before) -> {
            String after = resolved.get(setting);
            if (before != null && after != null && !before.equals(after)) {
                remembered.stream()
                        .filter(provided -> before.contains(provided.reference()) && after.contains(provided.value()))
                        .forEach(provided -> references.merge(
                                provided.value(),
                                provided.reference(),
                                (other, own) -> SecretPatterns.isSecretName(setting) ? own : other));
            }
        });
        return references;
    }
}

package dev.millrace.streams.kstream;

import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Options for a branch of a split stream.
 *
 * @param name follows the name of the split; null for the branch's position
 * @param chain receives the branch, and returns the stream for the map of branches, or null for none
 */
public record Branched<K, V>(
        @Nullable String name, Function<? super KStream<K, V>, ? extends @Nullable KStream<K, V>> chain) {

    public Branched {
        TopologyNames.check(name);
    }

    public static <K, V> Branched<K, V> as(String name) {
        return new Branched<>(name, branch -> branch);
    }

    /** Puts the function's result into the map of branches, unless it is null. */
    public static <K, V> Branched<K, V> withFunction(
            Function<? super KStream<K, V>, ? extends @Nullable KStream<K, V>> chain) {
        return new Branched<>(null, chain);
    }

    public static <K, V> Branched<K, V> withFunction(
            Function<? super KStream<K, V>, ? extends @Nullable KStream<K, V>> chain, String name) {
        return new Branched<>(name, chain);
    }

    /** Passes the branch to the consumer, and leaves it out of the map of branches. */
    public static <K, V> Branched<K, V> withConsumer(Consumer<? super KStream<K, V>> chain) {
        return new Branched<>(null, branch -> {
            chain.accept(branch);
            return null;
        });
    }

    public static <K, V> Branched<K, V> withConsumer(Consumer<? super KStream<K, V>> chain, String name) {
        return Branched.<K, V>withConsumer(chain).withName(name);
    }

    public Branched<K, V> withName(String branchName) {
        return new Branched<>(branchName, chain);
    }
}

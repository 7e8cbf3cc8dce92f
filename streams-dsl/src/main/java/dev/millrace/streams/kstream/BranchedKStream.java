package dev.millrace.streams.kstream;

import java.util.Map;

/**
 * A stream that is being split. Each record goes to the first branch whose predicate accepts it.
 *
 * <p>The last call returns the branches by name: the name of the split, followed by that of the branch or by its position. Positions start at 1;
 * the default branch has 0.
 */
public interface BranchedKStream<K, V> {

    default BranchedKStream<K, V> branch(Predicate<? super K, ? super V> predicate) {
        return branch(predicate, Branched.withFunction(branch -> branch));
    }

    BranchedKStream<K, V> branch(Predicate<? super K, ? super V> predicate, Branched<K, V> branched);

    /** Ends the split with a branch for all other records. */
    default Map<String, KStream<K, V>> defaultBranch() {
        return defaultBranch(Branched.withFunction(branch -> branch));
    }

    Map<String, KStream<K, V>> defaultBranch(Branched<K, V> branched);

    /** Ends the split. Records that no predicate accepts are filtered out. */
    Map<String, KStream<K, V>> noDefaultBranch();
}

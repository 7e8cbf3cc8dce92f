package dev.millrace.streams.state.table;

/** The store on top of a {@link ByteTable}. The task's thread only. */
public interface TableOwner {

    /** Returns the store's name, which identifies a table without a changelog. */
    String name();

    /** Names the format of keys and values. A stored table with another layout is rebuilt. */
    String layout();

    /** Called before the changelog's tail is restored, if the table continues from a checkpoint. */
    default void onResume(byte[] attributes) {}

    /** Puts the changes that the store has held back, and returns the attributes for the checkpoint. */
    default byte[] prepareCheckpoint() {
        return new byte[0];
    }

    /** Returns whether the store caches rows itself, so that the table need not. */
    default boolean hasCache() {
        return false;
    }

    default long cachedBytes() {
        return 0;
    }

    /** Empties the cache. Called right after a checkpoint. */
    default void evict() {}
}

package dev.millrace.streams.operator;

/** Where a task stands between two positions of its input. Only at a position do its rows make up a state that the sources have had. */
public enum Stepping {
    /** No input has positions. */
    NONE,
    /** Further records of a step may come. */
    UNDER_WAY,
    /** All input is at a position. */
    AT_POSITION,
    /** Some input is at a position, and the rest has none. */
    PARTLY_AT_POSITION
}

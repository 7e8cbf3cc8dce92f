package dev.millrace.connector.roundtrip;

/**
 * A row's value.
 *
 * @param literal as SQL
 * @param isExtreme whether it is one of the listed extremes, and not a random value that the type usually has
 */
record Specimen(int id, String literal, boolean isExtreme) {

    @Override
    public String toString() {
        return literal;
    }
}

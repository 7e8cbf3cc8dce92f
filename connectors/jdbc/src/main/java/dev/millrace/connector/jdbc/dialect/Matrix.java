package dev.millrace.connector.jdbc.dialect;

import java.util.List;

/**
 * The value of an array with several dimensions.
 *
 * @param rows lists of elements, or of further lists
 */
public record Matrix(List<?> rows) {}

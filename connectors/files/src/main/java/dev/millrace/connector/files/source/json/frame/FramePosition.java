package dev.millrace.connector.files.source.json.frame;

/**
 * The place after a record.
 *
 * @param isInArray whether an array's closing bracket is still to come
 * @param taken the records that were read of the envelope at this place
 */
public record FramePosition(long offset, long lines, boolean isInArray, int taken) {}

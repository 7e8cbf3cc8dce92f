package dev.millrace.connector.files.source.json.frame;

/**
 * The place after a record.
 *
 * @param isInArray whether an array's closing bracket is still to come
 * @param taken the records that were read of the envelope at this place, or {@link #IN_ENVELOPE}
 */
public record FramePosition(long offset, long lines, boolean isInArray, int taken) {
    /** The array is that of an envelope that is too large to be read as a whole. */
    static final int IN_ENVELOPE = -1;
}

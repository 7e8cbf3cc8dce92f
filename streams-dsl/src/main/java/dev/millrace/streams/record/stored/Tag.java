package dev.millrace.streams.record.stored;

/**
 * The first byte of a stored value, which names its type and the version of its form. The numbers never change; a new form
 * gets a new number. No text in UTF-8 starts with a byte from {@link #FIRST} to {@link #LAST}, so a key or value that is
 * only text needs no tag.
 */
final class Tag {

    static final int FIRST = 0x80;
    static final int LAST = 0xBF;

    static final int NULL = 0x80;
    static final int TEXT = 0x81;
    /** Text with half of a surrogate pair, which UTF-8 can't hold. */
    static final int UTF16_TEXT = 0x82;

    static final int LONG = 0x83;
    static final int RECORD = 0x84;
    static final int ENUM = 0x85;
    static final int KEY_VALUE = 0x86;
    static final int OPTIONAL = 0x87;
    static final int LIST = 0x88;
    static final int LINKED_LIST = 0x89;
    static final int DEQUE = 0x8A;
    static final int SET = 0x8B;
    static final int SORTED_SET = 0x8C;
    static final int MAP = 0x8D;
    static final int SORTED_MAP = 0x8E;
    /** The tags from here on are those of {@link ScalarForm}. */
    static final int FIRST_SCALAR = 0x90;

    private Tag() {}
}

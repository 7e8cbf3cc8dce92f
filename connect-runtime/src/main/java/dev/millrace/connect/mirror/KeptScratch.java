package dev.millrace.connect.mirror;

/** A file of blocks that stays when it is closed, so that the next task on this worker finds it. It is not flushed, so a power loss may damage it. */
public interface KeptScratch extends Scratch {

    /** Opens the file as an earlier task has left it, and drops all behind this length. */
    void reopen(long length);

    /** Removes the file. It can be used again. */
    void delete();
}

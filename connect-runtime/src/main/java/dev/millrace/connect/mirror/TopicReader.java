package dev.millrace.connect.mirror;

import java.util.List;

/** Reads the committed records of a mirror's topics, one partition at a time. One thread. */
public interface TopicReader extends PartitionReader {

    /** Returns the end of each partition by its number, past transactions that are still ending; none for a missing topic. */
    List<Long> ends(String topic);

    /** Returns whether a retention or a user has deleted the first records. */
    boolean hasLostRecords(String topic);
}

package dev.millrace.rows.contract;

import java.util.List;
import org.apache.kafka.connect.storage.OffsetStorageReader;

/** The offsets that Millrace's worker gives to a mirror. Connect's own reader can't list any. */
public interface MirrorOffsetReader extends OffsetStorageReader {
    /** Returns the topics that the mirror has written. */
    List<String> writtenTopics();
}

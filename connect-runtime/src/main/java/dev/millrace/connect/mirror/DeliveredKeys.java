package dev.millrace.connect.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.rows.MessageDigests;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps back the tombstones of keys that their topic lacks. A log does not tell whether a row has passed the transformations before, and
 * a target may have a row of its own with that key.
 */
final class DeliveredKeys {

    private final MessageDigest digest = MessageDigests.sha256();
    private final HashFile hashes;
    private final Set<String> topics = new HashSet<>();

    DeliveredKeys(Scratch scratch) {
        hashes = new HashFile(scratch);
    }

    boolean knows(String topic) {
        return topics.contains(topic);
    }

    /** Returns the steps that read a topic's keys. Each tells whether more are left. */
    BooleanSupplier learn(String topic, TopicReader reader, MirrorRecords records) {
        topics.add(topic);
        var scan = new TopicScan(reader, topic);
        return () -> scan.step(record -> {
            if (records.owns(record)) {
                note(topic, record.key(), record.value());
            }
        });
    }

    /** Returns false for a tombstone that deletes nothing. */
    boolean note(String topic, byte[] key, byte @Nullable [] value) {
        digest.update((topic + " ").getBytes(UTF_8));
        long hash = ByteBuffer.wrap(digest.digest(key)).getLong() | 1;
        if (value == null) {
            return hashes.remove(hash);
        }
        hashes.add(hash);
        return true;
    }
}

package dev.millrace.broker.membership;

import dev.millrace.broker.log.directory.AtomicFile;
import dev.millrace.broker.log.disk.Disk;
import dev.millrace.broker.partition.directory.KafkaTakeover;
import dev.millrace.broker.peer.BrokerSession;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the broker epoch of a run that has flushed all its logs. Without this proof, the controller assumes that the broker has lost records
 * (KIP-966). An old marker is harmless: its epoch is not the latest registration's. Blocks on the disks.
 */
public final class CleanShutdownMarker {
    private static final Logger LOG = LoggerFactory.getLogger(CleanShutdownMarker.class);
    private static final String FILE = ".millrace-broker-epoch";

    private CleanShutdownMarker() {}

    /** Returns the epoch that all directories have, or {@link BrokerSession#NO_EPOCH}. */
    public static long read(List<Disk> logDirs) {
        List<Long> epochs = logDirs.stream()
                .map(disk -> read(disk, logDirs.size()))
                .distinct()
                .toList();
        return epochs.size() == 1 ? epochs.get(0) : BrokerSession.NO_EPOCH;
    }

    /** The number of directories reveals that log.dirs has lost a directory and its records. */
    private static long read(Disk disk, int directories) {
        try {
            boolean ofKafka = disk.exists(KafkaTakeover.CLEAN_SHUTDOWN);
            ByteBuffer content = AtomicFile.read(disk, ofKafka ? KafkaTakeover.CLEAN_SHUTDOWN : FILE);
            Matcher marker = Pattern.compile(
                            ofKafka ? "\"brokerEpoch\":(\\d{1,18})" : "^(\\d{1,18}) " + directories + "\n")
                    .matcher(content == null ? "" : Utils.utf8(content));
            return marker.find() ? Long.parseLong(marker.group(1)) : BrokerSession.NO_EPOCH;
        } catch (IOException e) {
            LOG.warn("the last shutdown counts as unclean file={} error={}", disk.describe(FILE), e.toString());
            return BrokerSession.NO_EPOCH;
        }
    }

    public static void write(List<Disk> logDirs, long brokerEpoch) {
        for (Disk disk : logDirs) {
            try {
                AtomicFile.write(disk, FILE, StandardCharsets.UTF_8.encode(brokerEpoch + " " + logDirs.size() + "\n"));
                disk.syncDirectory("");
            } catch (IOException e) {
                LOG.warn("this shutdown will count as unclean file={} error={}", disk.describe(FILE), e.toString());
            }
        }
    }
}

package dev.millrace.connect.health;

import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.LogDirDescription;

/** The space on the disk of a broker's log directory. Decides when it is a problem. */
public record DiskSpace(int node, long totalBytes, long usableBytes) {
    /** A broker takes back a batch that does not fit, so a full disk may keep that much. */
    private static final long FULL_BYTES = 2_000_000;

    /** A laptop with 5 % of its disk free has room for much work. */
    private static final long LOW_BYTES = 2_000_000_000;

    /** Leaves out the directories that are offline, and those of brokers that tell no sizes. */
    public static Stream<DiskSpace> of(int node, Collection<LogDirDescription> dirs) {
        return dirs.stream()
                .map(dir -> new DiskSpace(
                        node, dir.totalBytes().orElse(-1), dir.usableBytes().orElse(-1)))
                .filter(disk -> disk.totalBytes > 0 && disk.usableBytes >= 0);
    }

    /** Returns the disk with the least space, among those with a problem if there are any. */
    public static Optional<DiskSpace> worst(Stream<DiskSpace> disks) {
        return disks.min(Comparator.comparing((DiskSpace disk) -> disk.problem().isEmpty())
                .thenComparingLong(DiskSpace::usableBytes)
                .thenComparingInt(DiskSpace::node));
    }

    /** Returns a problem that names no path and no record, so all roles may see it. */
    public Optional<Problem> problem() {
        if (usableBytes < FULL_BYTES) {
            return Optional.of(Code.FULL_DISK.of("The disk of node {} is full; free or add space", node));
        }
        if (usableBytes >= Math.max(totalBytes / 100, Math.min(totalBytes / 10, LOW_BYTES))) {
            return Optional.empty();
        }
        String megabytes = String.format(Locale.ROOT, "%,d", usableBytes / 1_000_000);
        return Optional.of(Code.LOW_DISK
                .of("The disk of node {} has only {} MB left; free or add space", node, megabytes)
                .asWarning());
    }
}

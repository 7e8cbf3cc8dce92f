package dev.millrace.connect.worker.supervision;

import dev.millrace.connect.health.DiskSpace;
import dev.millrace.connect.health.Trouble;
import dev.millrace.connect.worker.storage.Futures;
import dev.millrace.rows.Lasting;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeLogDirsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.acl.AclOperation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the brokers for their free space, on a thread of its own. Each worker asks for itself, since no status can be written to a full
 * disk. Any thread may read.
 */
public final class DiskWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DiskWatch.class);
    private static final int INTERVAL_MS = 5_000;
    private static final int TIMEOUT_MS = 10_000;

    /** An answer lists all replicas, so a large cluster is asked less often. */
    private static final long PAUSE_MS_PER_REPLICA = 2;

    private final Admin admin;
    private final InstantSource clock;
    private final Thread thread = new Thread(null, new Lasting(this::loop), "disk-watch", 0, false);
    private volatile @Nullable Problem problem;
    private volatile long sinceMs;
    private long replicas;

    public DiskWatch(Admin admin, InstantSource clock) {
        this.admin = admin;
        this.clock = clock;
    }

    public void start() {
        thread.setDaemon(true);
        thread.start();
    }

    /** Returns the problem of the worst disk, which is low or full. */
    public Optional<Problem> problem() {
        return Optional.ofNullable(problem);
    }

    /** Returns the trouble that all running parts have while a disk is full. */
    public Optional<Trouble> trouble() {
        return problem()
                .filter(found -> found.code() == Code.FULL_DISK)
                .map(full -> new Trouble(Trouble.State.STALLED, full, sinceMs));
    }

    private void loop() {
        try {
            while (true) {
                Thread.sleep(Math.max(INTERVAL_MS, replicas * PAUSE_MS_PER_REPLICA));
                look();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void look() {
        Optional<Problem> found = DiskSpace.worst(measure().stream()).flatMap(DiskSpace::problem);
        if (!found.map(Problem::code).equals(problem().map(Problem::code))) {
            sinceMs = clock.millis();
            found.ifPresent(begun -> LOG.warn("{}", begun));
        }
        problem = found.orElse(null);
    }

    private List<DiskSpace> measure() {
        List<DiskSpace> disks = new ArrayList<>();
        replicas = 0;
        var options = new DescribeLogDirsOptions().timeoutMs(TIMEOUT_MS);
        admin.describeLogDirs(brokers(), options).descriptions().forEach((node, answer) -> {
            try {
                Collection<LogDirDescription> dirs =
                        Futures.get(answer, "describe the disks").values();
                DiskSpace.of(node, dirs).forEach(disks::add);
                dirs.forEach(dir -> replicas += dir.replicaInfos().size());
            } catch (KafkaException e) {
                LOG.debug("Free space is unknown, will try again: node={} error={}", node, e.toString());
            }
        });
        return disks;
    }

    /** Returns none without the right to ask them, since each refusal would be a line in their audit logs. */
    private List<Integer> brokers() {
        try {
            var cluster = admin.describeCluster(new DescribeClusterOptions()
                    .includeAuthorizedOperations(true)
                    .timeoutMs(TIMEOUT_MS));
            Set<AclOperation> rights = Futures.get(cluster.authorizedOperations(), "read the worker's rights");
            return rights == null || rights.contains(AclOperation.DESCRIBE)
                    ? Futures.get(cluster.nodes(), "list the brokers").stream()
                            .map(Node::id)
                            .toList()
                    : List.of();
        } catch (KafkaException e) {
            LOG.debug("Free space is unknown, will try again: error={}", e.toString());
            return List.of();
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}

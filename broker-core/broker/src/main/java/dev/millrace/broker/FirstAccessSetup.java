package dev.millrace.broker;

import dev.millrace.broker.metadata.image.ClientImage;
import dev.millrace.broker.request.security.AccessStore;
import dev.millrace.broker.request.security.FirstAccess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a cluster its first users and ACLs, once. Users are stored only in a cluster without users and ACLs, and ACLs only in one
 * without ACLs. So nodes that start together write the same, a start after a crash completes the work, and a later node changes
 * nothing. A file for each part keeps a node from starting over when all users or all ACLs are deleted. Blocks.
 *
 * @param image has at least the state of the cluster at this broker's registration
 * @param storesAcls whether this node has an authorizer that keeps its ACLs in the metadata
 */
record FirstAccessSetup(AccessStore store, Supplier<ClientImage> image, boolean storesAcls, Path directory) {

    private static final Logger LOG = LoggerFactory.getLogger(FirstAccessSetup.class);

    private static final String USERS_DONE = "first-users.done";
    private static final String ACLS_DONE = "first-acls.done";
    private static final long CHECK_INTERVAL_MS = 10;
    private static final int CHECKS_MAX = 3_000;

    /**
     * Returns once this node knows the users and ACLs.
     *
     * @param source is called only if the cluster may need it
     * @throws KafkaException when the controller refuses them
     */
    void run(Supplier<FirstAccess> source) throws InterruptedException {
        ClientImage before = image.get();
        if (before.acls().isEmpty() && !isDone(ACLS_DONE)) {
            FirstAccess first = source.get();
            if (!isDone(USERS_DONE)) {
                addUsers(first, before);
                markDone(USERS_DONE);
            }
            if (!addAcls(first)) {
                return;
            }
        }
        markDone(ACLS_DONE);
    }

    private void addUsers(FirstAccess first, ClientImage before) throws InterruptedException {
        if (first.users().isEmpty()) {
            return;
        }
        if (before.credentials().isEmpty()) {
            await(
                    "users",
                    store.addUsers(first.users()),
                    now -> !now.credentials().isEmpty());
            LOG.info("Stored the first users: count={}", first.users().size());
        } else if (first.users().stream().noneMatch(user -> before.credentials().containsKey(user.name()))) {
            LOG.warn("The first users are not stored, since the cluster has other users: add them with millrace users");
        }
    }

    /** Returns false if the ACLs have to wait for a later start, as in a cluster that is secured node by node. */
    private boolean addAcls(FirstAccess first) throws InterruptedException {
        if (first.acls().isEmpty()) {
            return true;
        }
        if (!storesAcls) {
            LOG.warn("The first ACLs are not stored yet: set authorizer.class.name to Kafka's StandardAuthorizer");
            return false;
        }
        try {
            await("ACLs", store.addAcls(first.acls()), now -> !now.acls().isEmpty());
        } catch (SecurityDisabledException e) {
            LOG.warn(
                    "The first ACLs are not stored yet: set authorizer.class.name on the controllers, and restart a broker");
            return false;
        }
        LOG.info("Stored the first ACLs: count={}", first.acls().size());
        return true;
    }

    private void await(String part, CompletableFuture<Void> write, Predicate<ClientImage> known)
            throws InterruptedException {
        String failure = "The first " + part + " can't be stored: ";
        try {
            write.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof SecurityDisabledException disabled) {
                throw disabled;
            }
            throw new KafkaException(
                    failure
                            + (e.getCause() instanceof ClusterAuthorizationException
                                    ? "add this node's principal to super.users of the controllers"
                                    : (e.getCause() == null ? e : e.getCause()).getMessage()),
                    e);
        }
        for (int checks = 0; !known.test(image.get()); checks++) {
            if (checks == CHECKS_MAX) {
                throw new KafkaException(failure + "this node does not receive the metadata; start it again");
            }
            Thread.sleep(CHECK_INTERVAL_MS);
        }
    }

    private boolean isDone(String part) {
        return Files.exists(directory.resolve(part));
    }

    private void markDone(String part) {
        if (isDone(part)) {
            return;
        }
        try (var file =
                FileChannel.open(directory.resolve(part), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            file.force(true);
            Utils.flushDir(directory);
        } catch (IOException e) {
            throw new UncheckedIOException("Can't write " + directory.resolve(part) + ": " + e.getMessage(), e);
        }
    }
}

package dev.millrace.broker;

import static dev.millrace.broker.metadata.image.TestAcls.allow;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Prints the times of changes, listings and a restart with 100,000 ACLs, on a standalone node and on a quorum of one. */
@Tag("bench")
class ManyAclsBench {

    private static final int ACLS = 100_000;
    private static final int PER_REQUEST = 5_000;
    private static final int SINGLES = 100;

    private interface Step {
        void run() throws Exception;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void changes_and_restarts(boolean inCluster, @TempDir Path folder) throws Exception {
        Map<String, String> settings = Map.of(
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users", "User:ANONYMOUS",
                "controller.quorum.auto.join.enable", Boolean.toString(inCluster));
        System.out.println(inCluster ? "cluster" : "standalone");
        try (var cluster = new RunningCluster(folder, 1, settings)) {
            cluster.start(1);
            Admin admin = cluster.admin;
            time("create " + SINGLES + " one by one, beside none", () -> create(admin, ACLS, SINGLES, 1));
            time("create " + ACLS, () -> create(admin, 0, ACLS, PER_REQUEST));
            time("create " + SINGLES + " one by one", () -> create(admin, 2 * ACLS, SINGLES, 1));
            time(
                    "list all",
                    () -> assertThat(admin.describeAcls(AclBindingFilter.ANY)
                                    .values()
                                    .get())
                            .hasSize(ACLS + 2 * SINGLES));
            time(
                    "delete " + SINGLES + " by a filter each",
                    () -> assertThat(admin.deleteAcls(acls(0, SINGLES).stream()
                                            .map(AclBinding::toFilter)
                                            .toList())
                                    .all()
                                    .get())
                            .hasSize(SINGLES));
            cluster.stop(1);
            time("start", () -> cluster.start(1));
        }
    }

    private static void create(Admin admin, int first, int count, int perRequest) throws Exception {
        for (int done = 0; done < count; done += perRequest) {
            admin.createAcls(acls(first + done, perRequest)).all().get();
        }
    }

    private static List<AclBinding> acls(int first, int count) {
        return IntStream.range(first, first + count)
                .mapToObj(i -> allow("user" + i % 1000, AclOperation.READ, ResourceType.TOPIC, "topic" + i))
                .toList();
    }

    private static void time(String name, Step step) throws Exception {
        long startNs = System.nanoTime();
        step.run();
        System.out.printf("%-40s %,7d ms%n", name, (System.nanoTime() - startNs) / 1_000_000);
    }
}

package dev.millrace.connect.deploy.history;

import dev.millrace.connect.deploy.Cause;
import dev.millrace.connect.deploy.Change;
import dev.millrace.connect.deploy.Change.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The history of a deployment without its secrets, oldest rollouts first. */
public record DeploymentHistory(String deployment, List<Entry> rollouts) {
    /**
     * A {@link DeploymentRevision} as its differences from the previous one.
     *
     * @param restored see {@link Cause}
     */
    public record Entry(
            int number,
            long timeMs,
            Cause.Kind cause,
            @Nullable Integer restored,
            List<Part> changes) {}

    /**
     * A changed part.
     *
     * @param action {@link Action#DELETE} also for a part that another deployment has taken over
     */
    public record Part(String connector, Action action, List<Change.Setting> settings) {}

    public static DeploymentHistory of(String deployment, History history, ConfigForms forms) {
        List<Entry> entries = new ArrayList<>();
        Map<String, Integer> previous = Map.of();
        for (DeploymentRevision rollout : history.rollouts(deployment)) {
            List<Part> changes = new ArrayList<>();
            for (Map.Entry<String, Integer> part : rollout.parts().entrySet()) {
                if (!part.getValue().equals(previous.get(part.getKey()))) {
                    changes.add(part(part.getKey(), part.getValue(), history, forms));
                }
            }
            previous.keySet().stream()
                    .filter(name -> !rollout.parts().containsKey(name))
                    .forEach(name -> changes.add(new Part(name, Action.DELETE, List.of())));
            entries.add(new Entry(
                    rollout.number(),
                    rollout.timeMs(),
                    rollout.cause().kind(),
                    rollout.cause().restored(),
                    changes));
            previous = rollout.parts();
        }
        return new DeploymentHistory(deployment, entries);
    }

    /** Has no settings if the history has lost one of the two configs. */
    private static Part part(String name, int number, History history, ConfigForms forms) {
        Revision revision = history.revision(name, number).orElse(null);
        Action action = revision == null || revision.action() == Action.NONE ? Action.UPDATE : revision.action();
        Map<String, String> before = action == Action.CREATE
                ? Map.of()
                : history.revision(name, number - 1).map(Revision::config).orElse(null);
        return new Part(
                name,
                action,
                revision == null || before == null
                        ? List.of()
                        : Change.Setting.between(
                                forms.revealed(before), forms.revealed(revision.config()), forms::masked));
    }
}

package dev.millrace.cli.deploy;

import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.client.RestException;
import dev.millrace.connect.deploy.ApplyReport;
import dev.millrace.connect.deploy.ApplyRequest;
import dev.millrace.connect.deploy.Change;
import dev.millrace.connect.deploy.Diagnostic;
import dev.millrace.pipeline.declaration.HookUrl;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.notify.NotifyResource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The effect of an apply on a pipeline's web hook.
 *
 * @param wanted null without {@code notify:}
 * @param description null if nothing changes
 */
public record HookChange(@Nullable HookUrl wanted, @Nullable String description, boolean supported) {

    /** @throws RestException when the worker can't resolve the address */
    public static HookChange of(RestClient client, ApplyRequest request, @Nullable Pipeline pipeline) {
        HookUrl wanted = pipeline == null ? null : pipeline.hook();
        if (pipeline == null || !client.isMillrace()) {
            return new HookChange(wanted, null, false);
        }
        String path = RestClient.path(
                "deploy",
                "deployments",
                Objects.requireNonNullElse(request.deployment(), pipeline.name()),
                "notify",
                "compare");
        try {
            return new HookChange(
                    wanted,
                    client.send("POST", path, new NotifyResource.Wanted(wanted == null ? null : wanted.text()))
                            .path("change")
                            .textValue(),
                    true);
        } catch (RestException e) {
            // The rollout reports the same refusal of a login, in its own words.
            if (!Set.of(401, 403, 404).contains(e.status())) {
                throw e;
            }
            return new HookChange(wanted, null, false);
        }
    }

    ApplyReport addTo(ApplyReport report, Change.Outcome outcome) {
        Map<String, Change.Outcome> repairs = new LinkedHashMap<>(report.repairs());
        List<Diagnostic> problems = new ArrayList<>(report.problems());
        if (description != null) {
            repairs.put(description, outcome);
            if (outcome == Change.Outcome.UNKNOWN) {
                problems.add(Diagnostic.error("", "", "notify may be unchanged: apply again"));
            }
        }
        if (wanted != null && !supported) {
            problems.add(Diagnostic.warning(
                    "", "these workers send no messages for notify: use those of a current Millrace"));
        }
        return new ApplyReport(report.changes(), report.topics(), repairs, problems);
    }
}

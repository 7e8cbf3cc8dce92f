package dev.millrace.pipeline.operate.maintenance;

import dev.millrace.connect.secret.LiteralSecrets;
import dev.millrace.connect.worker.RunningWorker;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.pipeline.sql.SqlJob;
import dev.millrace.rows.contract.end.SettingRole;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Identifies the input of a sink.
 *
 * @param topicIds those of the cluster's present topics
 * @param checksum of the settings that select the rows, without the passwords in their URLs
 */
record InputIdentity(Set<String> topicIds, int checksum) {

    private static final List<String> TRANSFORMS = List.of("transforms.", "predicates.");

    static InputIdentity of(RunningWorker worker, DeployedPart sink, List<DeployedPart> upstream) {
        Set<String> topicIds = Set.copyOf(worker.cluster().topicIds().values());
        String selection = Stream.concat(
                        settings(worker, sink, TRANSFORMS),
                        upstream.stream().flatMap(part -> settings(worker, part, selection(worker, part))))
                .sorted()
                .collect(Collectors.joining("\n"));
        return new InputIdentity(topicIds, selection.hashCode());
    }

    static Map<String, String> transformsIn(Map<String, String> config) {
        Map<String, String> settings = new HashMap<>(config);
        settings.keySet().removeIf(name -> TRANSFORMS.stream().noneMatch(name::startsWith));
        return settings;
    }

    private static List<String> selection(RunningWorker worker, DeployedPart part) {
        List<String> prefixes = new ArrayList<>(TRANSFORMS);
        var end = worker.plugins().source(part.config());
        prefixes.addAll(List.of(SqlJob.TEXT_SETTING, end.urlSetting()));
        prefixes.addAll(end.settings(SettingRole.SELECTION));
        end.settingsOf("path", "tables").forEach(prefixes::add);
        return prefixes;
    }

    private static Stream<String> settings(RunningWorker worker, DeployedPart part, List<String> prefixes) {
        return LiteralSecrets.BY_NAME.mask(worker.secrets().resolve(part.config())).entrySet().stream()
                .filter(setting -> prefixes.stream().anyMatch(setting.getKey()::startsWith))
                .map(setting -> part.connector() + " " + setting.getKey() + "=" + setting.getValue());
    }
}

package dev.millrace.broker.request.group;

import dev.millrace.broker.request.Rights;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/** The groups that a request names, split by the sender's rights. Both lists are in request order. */
record RequestedGroups(List<String> allowed, List<String> refused) {

    static RequestedGroups of(Collection<String> groupIds, AclOperation operation, Rights rights) {
        Map<Boolean, List<String>> split =
                groupIds.stream().collect(Collectors.partitioningBy(rights.permitted(operation, ResourceType.GROUP)));
        return new RequestedGroups(split.getOrDefault(true, List.of()), split.getOrDefault(false, List.of()));
    }
}

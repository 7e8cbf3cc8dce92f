package dev.millrace.broker.metadata.controller;

import dev.millrace.broker.metadata.command.CreateAcls;
import dev.millrace.broker.metadata.command.DeleteAcls;
import dev.millrace.broker.metadata.image.Acls;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.MetadataEvent;
import dev.millrace.broker.statemachine.Decision;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.server.authorizer.AclCreateResult;
import org.apache.kafka.server.authorizer.AclDeleteResult;
import org.jspecify.annotations.Nullable;

/** Decides on {@link CreateAcls} and {@link DeleteAcls}, with the errors of Kafka's controller. */
final class AclAlteration {

    /** The limit of Kafka's controller for one request. */
    static final int CHANGES_MAX = 10_000;

    private final Set<AclBinding> existing;

    AclAlteration(ClusterImage image) {
        this.existing = image.clients().acls();
    }

    Decision<MetadataEvent> decide(CreateAcls command) {
        Set<AclBinding> created = new LinkedHashSet<>();
        List<AclCreateResult> results = new ArrayList<>();
        for (AclBinding acl : command.acls()) {
            String fault = fault(acl);
            results.add(
                    fault == null ? AclCreateResult.SUCCESS : new AclCreateResult(new InvalidRequestException(fault)));
            if (fault == null && !existing.contains(acl)) {
                created.add(acl);
            }
        }
        Decision.Builder<MetadataEvent> decision = Decision.builder();
        if (created.size() > CHANGES_MAX) {
            Collections.fill(
                    results,
                    new AclCreateResult(new PolicyViolationException(
                            "The request creates more than " + CHANGES_MAX + " ACLs: split it.")));
        } else {
            created.forEach(acl -> decision.event(new MetadataEvent.AclCreated(acl)));
        }
        return decision.answer(command.callback(), List.copyOf(results)).build();
    }

    private static @Nullable String fault(AclBinding acl) {
        if (acl.isUnknown()) {
            return "The ACL has an unknown resource type, pattern type, operation or permission.";
        } else if (acl.pattern().name().isEmpty()) {
            return "The ACL's resource name is empty.";
        } else if (!acl.entry().principal().contains(":")) {
            return "The principal " + acl.entry().principal() + " has no type: write it as User:NAME.";
        }
        return null;
    }

    Decision<MetadataEvent> decide(DeleteAcls command) {
        Decision.Builder<MetadataEvent> decision = Decision.builder();
        Set<AclBinding> deleted = new LinkedHashSet<>();
        List<AclDeleteResult> results = new ArrayList<>();
        for (AclBindingFilter filter : command.filters()) {
            if (filter.isUnknown()) {
                results.add(new AclDeleteResult(new InvalidRequestException(
                        "The filter has an unknown resource type, pattern type, operation or permission.")));
                continue;
            }
            List<AclBinding> matches = Acls.matching(existing, filter);
            deleted.addAll(matches);
            if (deleted.size() > CHANGES_MAX) {
                var tooMany = new AclDeleteResult(new InvalidRequestException(
                        "The filters match more than " + CHANGES_MAX + " ACLs: narrow them."));
                return decision.answer(
                                command.callback(),
                                Collections.nCopies(command.filters().size(), tooMany))
                        .build();
            }
            results.add(new AclDeleteResult(matches.stream()
                    .map(AclDeleteResult.AclBindingDeleteResult::new)
                    .toList()));
        }
        deleted.forEach(acl -> decision.event(new MetadataEvent.AclDeleted(acl)));
        return decision.answer(command.callback(), List.copyOf(results)).build();
    }
}

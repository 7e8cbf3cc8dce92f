package dev.millrace.broker.request.security;

import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.BrokerContext;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData.ComponentData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData.EntityData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData.EntryData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData.ValueData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.requests.DescribeClientQuotasRequest;

/** Handles DescribeClientQuotas (key 48): returns the quotas of the entities that match the filter. */
record DescribeClientQuotasHandler(BrokerContext context)
        implements ApiHandler<DescribeClientQuotasRequest, DescribeClientQuotasResponseData> {

    private static final byte EXACT = 0;
    private static final byte DEFAULT = 1;
    private static final byte ANY = 2;

    @Override
    public ApiKeys key() {
        return ApiKeys.DESCRIBE_CLIENT_QUOTAS;
    }

    @Override
    public AccessRule<DescribeClientQuotasRequest, DescribeClientQuotasResponseData> rule() {
        return AccessRule.cluster(AclOperation.DESCRIBE_CONFIGS);
    }

    @Override
    public void handle(
            ApiRequest<DescribeClientQuotasRequest> request,
            ResponseCallback<DescribeClientQuotasResponseData> callback) {
        Map<String, ComponentData> wanted = new HashMap<>();
        for (ComponentData component : request.body().data().components()) {
            check(component);
            if (wanted.put(component.entityType(), component) != null) {
                throw new InvalidRequestException(
                        "The entity type " + component.entityType() + " appears more than once.");
            }
        }
        if (wanted.containsKey(ClientQuotaEntity.IP) && wanted.size() > 1) {
            throw new InvalidRequestException("An ip can't be combined with a user or client-id.");
        }
        boolean strict = request.body().data().strict();
        List<EntryData> entries = new ArrayList<>();
        context.image().clients().quotas().forEach((entity, quotas) -> {
            if (matches(entity.entries(), wanted, strict)) {
                entries.add(entry(entity, quotas));
            }
        });
        callback.answer(
                new DescribeClientQuotasResponseData().setErrorMessage("").setEntries(entries));
    }

    private static void check(ComponentData component) {
        if (component.entityType().isEmpty()) {
            throw new InvalidRequestException("The entity type is empty.");
        }
        if (!ClientQuotaEntity.isValidEntityType(component.entityType())) {
            throw new UnsupportedVersionException("Unknown entity type " + component.entityType() + ".");
        }
        boolean named = component.match() != null;
        switch (component.matchType()) {
            case EXACT -> {
                if (!named) {
                    throw new InvalidRequestException("An exact match needs a name.");
                }
            }
            case DEFAULT, ANY -> {
                if (named) {
                    throw new InvalidRequestException(
                            "The name " + component.match() + " is only allowed for an exact match.");
                }
            }
            default -> throw new InvalidRequestException("Unknown match type " + component.matchType() + ".");
        }
    }

    private static boolean matches(Map<String, String> entity, Map<String, ComponentData> wanted, boolean strict) {
        if (strict && entity.size() != wanted.size()) {
            return false;
        }
        for (ComponentData component : wanted.values()) {
            if (!entity.containsKey(component.entityType())) {
                return false;
            }
            if (component.matchType() != ANY
                    && !Objects.equals(entity.get(component.entityType()), component.match())) {
                return false;
            }
        }
        return true;
    }

    private static EntryData entry(ClientQuotaEntity entity, Map<String, Double> quotas) {
        EntryData entry = new EntryData();
        entity.entries()
                .forEach((type, name) ->
                        entry.entity().add(new EntityData().setEntityType(type).setEntityName(name)));
        quotas.forEach(
                (key, value) -> entry.values().add(new ValueData().setKey(key).setValue(value)));
        return entry;
    }
}

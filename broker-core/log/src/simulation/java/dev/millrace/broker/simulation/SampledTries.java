package dev.millrace.broker.simulation;

import dev.millrace.testing.Sample;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/** Gives a property fewer tries. The profile {@code all} runs as many as its {@code @Property} says. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@AddLifecycleHook(SampledTries.Hook.class)
public @interface SampledTries {

    int value();

    /** Sets the tries before the property runs. */
    final class Hook implements AroundPropertyHook {

        @Override
        public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property)
                throws Throwable {
            if (!Sample.isWhole()) {
                context.findAnnotation(SampledTries.class)
                        .ifPresent(tries -> context.attributes().setTries(tries.value()));
            }
            return property.execute();
        }
    }
}

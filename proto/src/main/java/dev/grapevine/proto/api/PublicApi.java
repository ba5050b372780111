package dev.grapevine.proto.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a type that applications may use. Later releases keep its public constructors, methods, fields and nested
 * types, except those that are marked {@link Internal}. All other types of Grapevine are internal, even if they are
 * public.
 */
@PublicApi
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface PublicApi {}

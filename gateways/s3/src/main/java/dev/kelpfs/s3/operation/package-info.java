/**
 * Resolves the operation of a request and defines the handler interface. Start at
 * {@link dev.kelpfs.s3.operation.OperationTable}; operations that it does not list are rejected.
 *
 * <p>Source: docs/protocol/s3.md, Operations.
 */
@NullMarked
package dev.kelpfs.s3.operation;

import org.jspecify.annotations.NullMarked;

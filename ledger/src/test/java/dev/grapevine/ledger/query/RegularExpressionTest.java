package dev.grapevine.ledger.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The places where PCRE on bytes differs from Java's regular expressions. */
class RegularExpressionTest {
    private static boolean finds(String pattern, String value) {
        return RegularExpression.compile(pattern, Effort.untimed()).isFoundIn(value, Effort.untimed());
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        ^..$                  ; é        ; ab1
        (*UTF8)^.$            ; é        ; ab
        ^[[:alpha:]]+$        ; ab       ; :1
        ^[[:^digit:]x]$       ; a        ; 1
        ^[a[]$                ; [        ; b
        ^[]a]$                ; ]        ; b
        ^[a&&b]$              ; &        ; c
        ^[\\w-]+$             ; a-b      ; a+b
        ^[^\\W\\d]$           ; a        ; 1
        ^a{,2}{$              ; a{,2}{   ; aa
        ^a{2,3}?$             ; aaa      ; a
        \\bb\\B               ; a bc     ; abc
        ^(?P<x>.)(?P=x)$      ; aa       ; ab
        ^(a)(?<y>b)\\g{1}\\k<y>$ ; abab  ; abba
        (?x) ^a \\. b (?#no) $ # comment ; a.b ; a . b
        ^(?i:a)b(?i)c$        ; AbC      ; ABC
        ^\\x41\\101\\y$       ; AAy      ; AA
        ^\\Q.*\\E+$           ; .**      ; ab
        (?<=a|bc)d            ; bcd      ; cd
        ^a\\Kb$               ; ab       ; b
        ^\\p{Lu}\\PL$         ; A1       ; a1
        """)
    void aPatternMeansWhatItMeansToPcre(String pattern, String match, String other) {
        assertThat(finds(pattern, match)).isTrue();
        assertThat(finds(pattern, other)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"(", "a)", "[a", "*a", "a**", "[z-a]", "[[:nothing:]]", "a\\", "\\u0041", "a{3,2}"})
    void aPatternThatPcreRefusesIsABadArgument(String pattern) {
        assertThatThrownBy(() -> finds(pattern, "")).hasMessageContaining("Error:bad_arg");
    }

    @ParameterizedTest
    @ValueSource(strings = {"(a(?1)?)", "(a)?(?(1)b|c)", "a(*SKIP)b", "\\X"})
    void aFeatureThatJavaLacksIsRefusedAndNotMisread(String pattern) {
        assertThatThrownBy(() -> finds(pattern, "")).hasMessageContaining("which this peer does not support");
    }

    @Test
    void runawayBacktrackingEndsAsNoMatch() {
        assertThat(finds("^(a+)+\\1b", "a".repeat(100))).isFalse();
        assertThat(finds("(|)".repeat(60) + "(?!)", "")).isFalse();
        assertThat(finds("(((){60000}){60000}){60000}x", "")).isFalse();
    }

    @Test
    void aMatchThatOverflowsTheStackIsRefusedAndNotTakenForNoMatch() {
        assertThatThrownBy(() -> finds("^(a|bc)*$", "a".repeat(1_000_000)))
                .hasMessageContaining("repeats a group too often");
    }
}

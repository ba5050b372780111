package dev.grapevine.chaincode.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.json.GoJson;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expected texts are those of Go's {@code text/template} with {@code missingkey=error}. */
class GoTemplateTest {
    private static final String DATA = """
            {"name": "peer1", "port": 9999, "tls": false, "none": null, "a-b": "x", "hosts": {"peer1": "b", "peer0": "a"},
             "list": [{"name": "peer0", "at": "a:1"}, {"name": "peer1", "at": "b:2"}]}""";

    private static String execute(String template) throws Exception {
        return GoTemplate.execute(
                template, GoJson.parse("data", ByteString.copyFromUtf8(DATA)).any());
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '~', textBlock = """
    plain }} { text => plain }} { text
    {{.name}}:{{ .port }} {{.tls}} => peer1:9999 false
    {{if eq .name "peer0"}}a{{else if eq .name "peer1"}}b{{else}}c{{end}} => b
    {{if eq .name "x" `peer1`}}a{{end}}{{if ne .name "peer1"}}b{{end}} => a
    {{if .tls}}a{{else if .none}}b{{else if not .list}}c{{else}}d{{end}} => d
    {{if and .tls .missing}}a{{end}}{{or .none "" .name .missing}} => peer1
    {{if or (lt .port 1.5) (ge (len .name) 5)}}a{{end}}{{eq .tls false}}{{eq .none nil}} => atruetrue
    a  {{- .name -}}  b {{/* {{.missing}} */}} c {{- /* note */ -}} d{{-3}} => apeer1b  cd-3
    {{.hosts.peer0}}{{index .hosts .name}}{{index . "a-b"}}{{(index .list 1).at}} => abxb:2
    {{with .hosts}}{{.peer0}}{{$.name}}{{end}}{{with .none}}a{{else with .name}}{{.}}{{end}} => apeer1peer1
    {{range .list}}{{if eq .name $.name}}{{.at}}{{end}}{{end}} => b:2
    {{range $k, $v := .hosts}}{{$k}}={{$v}},{{end}}{{range .none}}a{{else}}b{{end}} => peer0=a,peer1=b,b
    {{$h := "a"}}{{if .name}}{{$h = "b"}}{{$h := "c"}}{{end}}{{$h}} => b
    {{.port | printf "%s-%d%%:%v" .name 7}} {{printf "%.0f" .port}} => peer1-7%:9999 9999
    {{print .name 1 2 "}}\\""}}{{slice .name 4}}{{slice .name 0 2}} => peer11 2}}"1pe
    """)
    void producesWhatGoProduces(String template, String expected) throws Exception {
        assertThat(execute(template)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '~', textBlock = """
    {{.Name}} => map has no entry for key "Name"
    {{if eq .port 9999}}{{end}} => incompatible types for comparison
    {{if .tls}}{{upper .name}}{{end}} => 'upper' is not a supported function or keyword
    {{define "a"}}{{end}} => 'define' is not a supported function or keyword
    {{if .tls}}a => expected 'end' but found nothing
    a{{end}} => unexpected {{end}}
    {{.name => an action has no closing }}
    {{if eq .name 'peer1'}}{{end}} => unexpected ''' in an action
    {{}} => expected a value but found '}}'
    {{.name .port}} => expected '}}' but found '.port'
    {{(.name}} => a parenthesis is not closed
    {{$other}} => the variable $other is not defined
    {{eq .name}} => wrong number of arguments for eq
    {{index .hosts "peer7"}} => a printed value is missing
    {{index .list 2}} => an index is not an integer from 0 to 1
    {{printf "%d" .port}} => printf's verb %d is not supported or does not fit its operand
    """)
    void namesWhatIsWrong(String template, String error) {
        assertThatThrownBy(() -> execute(template))
                .isInstanceOf(TemplateException.class)
                .hasMessageStartingWith(error);
    }

    @Test
    void stopsBeforeItExhaustsTimeMemoryOrTheStack() {
        assertThatThrownBy(() -> execute("{{range $}}".repeat(30) + "text".repeat(100) + "{{end}}".repeat(30)))
                .hasMessageContaining("steps and characters");
        assertThatThrownBy(() -> execute("{{$a := .name}}" + "{{$a = print $a $a}}".repeat(60)))
                .hasMessageContaining("steps and characters");
        assertThatThrownBy(() -> execute("{{" + "(".repeat(10_000) + "}}")).hasMessageContaining("500 levels");
    }
}

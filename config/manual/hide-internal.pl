# Copies a formatted Java source, and gives each @Internal member the tag @hidden, because javadoc cannot omit members by annotation.
use strict;
use warnings;

# JDK 17 replaces the comment of an accessor unless it has a sentence.
my $hidden = "/** Internal.\n\@hidden */";
local $/;
my $source = <STDIN>;

# A record's implicit accessors have no comment that could take the tag, so they are written out.
sub accessors {
    my ($components, $body) = @_;
    my $written = '';
    while ($components =~ /\@Internal ([\w.]+(?:<.*?>)?) (\w+)\s*(?:,|$)/g) {
        my ($type, $name) = ($1, $2);
        $written .= " $hidden \@Internal public $type $name() { return $name; }" unless $body =~ /public \Q$type\E $name\(\)/;
    }
    return $written;
}

$source =~ s/(\brecord \w+\(([^)]*)\)[^{]*\{)(?=(.*))/"$1" . accessors("$2", "$3")/gse;
# Of two comments before a declaration, javadoc reads the second.
$source =~ s/^((?: +\@\w+(?:\(.*\))?\n)* +\@Internal)$/$hidden$1/gm;
# JDK 17 ignores the tag on a constructor.
$source =~ s/(\@Internal\n +)public (?=\w+(?:\(| \{))/$1/g;
print $source;

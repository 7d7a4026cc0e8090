// Sunder's adapter protocol in Go: JSON lines on stdin and stdout. Nothing here depends on the library.
package main

import (
	"context"
	"encoding/json"
	"os"
	"runtime/debug"
	"strconv"
	"strings"
	"sync"
	"time"
)

type line = map[string]any

type request struct {
	ID, Ms, Offset int64
	Do, Key        string
	Keys, Topics   []string
	Value          []byte
	RecordKey      []byte `json:"record-key"`
	Offsets        map[string]int64
	Config         map[string]string
}

var output sync.Mutex

func emit(l line) {
	output.Lock()
	defer output.Unlock()
	json.NewEncoder(os.Stdout).Encode(l)
}

func (r request) respond(l line, err error) {
	if l["id"] = r.ID; err != nil {
		l["error"] = err.Error()
	}
	emit(l)
}

func name(topic string, number int32) string { return topic + "-" + strconv.Itoa(int(number)) }

func partition(key string) (string, int32) {
	dash := strings.LastIndexByte(key, '-')
	number, _ := strconv.Atoi(key[dash+1:])
	return key[:dash], int32(number)
}

func main() {
	for in := json.NewDecoder(os.Stdin); in.More(); {
		var r request
		if err := in.Decode(&r); err != nil {
			panic(err)
		}
		ctx, cancel := context.WithTimeout(context.Background(), time.Duration(r.Ms)*time.Millisecond)
		serve(ctx, r)
		cancel()
	}
}

// moduleVersion returns the version of a module that this program was built with.
func moduleVersion(path string) any {
	if info, ok := debug.ReadBuildInfo(); ok {
		for _, module := range info.Deps {
			if module.Path == path {
				return module.Version
			}
		}
	}
	return nil
}
